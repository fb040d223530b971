// Tests that each `+` of a schedule that was typed into an address is read as its author meant it.

import { expect, test } from 'vitest';
import { readSchedule } from './read-schedule.ts';
import { readTypedAddress } from './typed-address.ts';

test.each([
  ['r1(x) w1(x=x+10) c1', 'r1(x) w1(x=x+10) c1'],
  ['r1(x)%20w1(x=x%20+%2010)%20c1', 'r1(x) w1(x=x + 10) c1'],
  ['r1(x)+w2(x)+c1+c2', 'r1(x) w2(x) c1 c2'],
  ['r1(x)+w1(x=x%2B10)+c1', 'r1(x) w1(x=x+10) c1'],
  ['r1(x)+w1(x=x+10)+c1', 'r1(x) w1(x=x+10) c1'],
  ['r1(x)+w1(x=x+10)%20c1', 'r1(x) w1(x=x+10) c1'],
  ['r1(x),w1(x=x+10),c1', 'r1(x),w1(x=x+10),c1'],
  ['r1(x)+w1(x+=10)+c1', 'r1(x) w1(x+=10) c1'],
  ['r1(x)+w1(x++=+10)+c1', 'r1(x) w1(x += 10) c1'],
  ['r1(x)+w1(x+=+x+-+10)+c1', 'r1(x) w1(x = x - 10) c1'],
  ['r1(x)+w1(x+=+x+++10)+c1', 'r1(x) w1(x = x+  10) c1'],
  ['x=1+y=2+r1(x)+r1(y)+w1(x=(x+1)+y+if+x+y>2)', 'x=1 y=2 r1(x) r1(y) w1(x=(x+1)+y if x+y>2)'],
  ['r1(A)+A:=A+50+w1(A)+c1', 'r1(A) A:=A+50 w1(A) c1'],
  ['r1(A)+A:=(A+1)*2+w1(A)+c1', 'r1(A) A:=(A+1)*2 w1(A) c1'],
  ['S=(r1(x)+w1(x=x+1)+c1)', 'S=(r1(x) w1(x=x+1) c1)'],
  ['x=1+T1:+read(x);+x:=x+1;+write(x);+commit', 'x=1 T1: read(x); x:=x+1; write(x); commit'],
  ['r1(库存)+w1(库存=库存+1)', 'r1(库存) w1(库存=库存+1)'],
  ['w1(x=%27on+call%27)+c1', "w1(x='on call') c1"],
  ["w1(x='a+b') c1", "w1(x='a+b') c1"],
  ["r1(x),w1(x=x+1),w1(y='a+b')", "r1(x),w1(x=x+1),w1(y='a+b')"],
])('%s is read as %s', (typed, text) => {
  expect(readTypedAddress(typed)).toEqual({ ok: true, text });
  expect(readSchedule(text).ok).toBe(true);
});

test.each(["w1(x='a+b')", "r1(x)+w1(x=x+1)+w1(y='a+b')"])('%s asks for %%2B', (typed) => {
  expect(readTypedAddress(typed)).toHaveProperty('reason', expect.stringContaining('%2B'));
});
