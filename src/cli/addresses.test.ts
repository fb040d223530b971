// Tests the message that lists the server's addresses at startup.

import { expect, test } from 'vitest';
import { describeAddresses } from './addresses.ts';

const local = ['http://localhost:4173/'];

test('npm start names the address for the class first, and warns of localhost', () => {
  const text = describeAddresses({ local, network: ['http://laptop.example:4173/'] }, 'npm start');
  expect(text).toMatch(/^The address for your class is\n +http:\/\/laptop\.example:4173\//);
  expect(text).toMatch(/only on this computer:\n +http:\/\/localhost:4173\/$/);
});

test('npm start explains how to make the server reachable by a class', () => {
  expect(describeAddresses({ local, network: [] }, 'npm start')).toContain('npm start 0.0.0.0');
});
