// Demos written for the first release import the kit from here.
export { Demo } from '../../src/package/demo.ts';
