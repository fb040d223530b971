// Re-exports the `Demo` helper, because demos written for the first release import it from this file.
export { Demo } from '../../src/package/demo.ts';
