// Where accounts, clients, threads and replicas stand. Two accounts hang left and right of their clients; three or four hang
// in a row above them; on a phone they stand above and below. Pure.

import { centreOf, type Box, type Point } from '../../drawing/geometry.ts';
import type { Lane } from '../../drawing/lane-route.ts';

export type BankLook = 'large' | 'small' | 'phone';

export interface BankInput {
  readonly width: number;
  readonly height: number;
  readonly accounts: number;
  readonly tellers: number;
  readonly phone: boolean;
}

export interface BankLayout {
  readonly look: BankLook;
  /** Narrow accounts say only value and state. */
  readonly brief: boolean;
  /** On a low phone, or beside the words of a lesson: accounts and clients alone. */
  readonly low: boolean;
  readonly accounts: readonly Box[];
  readonly tellers: readonly Box[];
  /** From each client to each account. */
  readonly threads: readonly (readonly Lane[])[];
  /** Below the accounts, or on a phone below all. */
  readonly under: Box;
  /** The sums and their reason. */
  readonly middle: Box;
}

interface Sizes {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly account: readonly [width: number, height: number];
  readonly teller: readonly [width: number, height: number, gap: number];
}

const LARGE: Sizes = { left: 125, right: 43, top: 12, account: [262, 172], teller: [168, 80, 12] };
const SMALL: Sizes = { left: 96, right: 42, top: 8, account: [222, 124], teller: [144, 59, 6] };
/** Three or four of them. */
const BRIEF = { large: [172, 104], small: [158, 84] } as const;

export function layoutBank(input: BankInput): BankLayout {
  if (input.phone) return input.height < LOW.height ? besideWords(input) : onPhone(input);
  const look = input.width >= 960 && input.height >= 520 ? 'large' : 'small';
  const sizes = look === 'large' ? LARGE : SMALL;
  return input.accounts <= 2 ? sideBySide(input, look, sizes) : inRow(input, look, sizes);
}

function sideBySide(input: BankInput, look: BankLook, sizes: Sizes): BankLayout {
  const { left, top, account, teller } = sizes;
  const right = input.width - sizes.right;
  const [tellerWidth, tellerHeight, gap] = teller;
  const room = right - left;
  // Where it is narrow, the threads keep room for a message.
  const width = Math.min(account[0], (room - tellerWidth - 2 * THREAD) / 2);
  const [, height] = account;
  const accounts = [left, right - width]
    .slice(0, input.accounts)
    .map((x) => ({ x, y: top, width, height }));
  const x = left + (room - tellerWidth) / 2;
  const tellers = Array.from({ length: input.tellers }, (_, i) => ({
    x,
    y: top + i * (tellerHeight + gap),
    width: tellerWidth,
    height: tellerHeight,
  }));
  const below = top + height + 12;
  const inner = { x: left + width + 20, width: room - 2 * width - 40 };
  return {
    look,
    brief: false,
    low: false,
    accounts,
    tellers,
    threads: tellers.map((from) => accounts.map((to) => level(from, to))),
    under: { x: 0, y: below, width: input.width, height: input.height - below },
    middle: { ...inner, y: below + 26, height: input.height - below - 30 },
  };
}

const THREAD = 74;

/** Straight from the client's side to the account's edge. */
function level(from: Box, to: Box): Lane {
  const { x, y } = centreOf(from);
  return to.x < x
    ? [
        { x: from.x, y },
        { x: to.x + to.width, y },
      ]
    : [
        { x: from.x + from.width, y },
        { x: to.x, y },
      ];
}

function inRow(input: BankInput, look: BankLook, sizes: Sizes): BankLayout {
  const { left, top, teller } = sizes;
  const [width, height] = look === 'large' ? BRIEF.large : BRIEF.small;
  const room = input.width - sizes.right - left;
  const step = (room - width) / (input.accounts - 1);
  const accounts = Array.from({ length: input.accounts }, (_, i) => ({
    x: left + i * step,
    y: top,
    width,
    height,
  }));
  const [tellerWidth, tellerHeight, gap] = teller;
  const y = top + height + 44;
  const all = input.tellers * (tellerWidth + gap) - gap;
  const tellers = Array.from({ length: input.tellers }, (_, i) => ({
    x: left + (room - all) / 2 + i * (tellerWidth + gap),
    y,
    width: tellerWidth,
    height: tellerHeight,
  }));
  const below = y + tellerHeight + 4;
  const beside = (room - all) / 2 - 16;
  return {
    look,
    brief: true,
    low: false,
    accounts,
    tellers,
    threads: tellers.map((from, i) =>
      accounts.map((to) => upAndAcross(from, to, { level: y - 12 - i * 12, shift: i * 16 - 8 })),
    ),
    under: { x: 0, y: below, width: input.width, height: input.height - below },
    middle: { x: left + room - beside, y: y - 6, width: beside, height: tellerHeight + 12 },
  };
}

/** Each client's threads run on a level of their own, and end beside those of the other. */
function upAndAcross(from: Box, to: Box, way: { level: number; shift: number }): Lane {
  const start: Point = { x: centreOf(from).x, y: from.y };
  const end: Point = { x: centreOf(to).x + way.shift, y: to.y + to.height };
  return [start, { x: start.x, y: way.level }, { x: end.x, y: way.level }, end];
}

const PHONE = { pad: 16, chips: 48, account: 100, gap: 54, teller: 92, least: 34 };
/** Where a line below says what is broken. */
const PHONE_LOW = { ...PHONE, chips: 45, account: 86, teller: 86 };
const SUMS = 50;

/** `button`: from this height on clients keep theirs. */
const LOW = { height: 470, account: 112, teller: 86, flat: 40, button: 320 };

/** Two rows: the accounts, and their clients below. */
function besideWords({ width, height, accounts, tellers: clients }: BankInput): BankLayout {
  const { pad } = PHONE;
  const inner = width - 2 * pad;
  const teller = height < LOW.button ? LOW.flat : LOW.teller;
  const row = (count: number, y: number, tall: number): Box[] =>
    Array.from({ length: count }, (_, i) => {
      const each = (inner - 12 * (count - 1)) / count;
      return { x: pad + i * (each + 12), y, width: each, height: tall };
    });
  const below = LOW.account + 14 + Math.min(72, Math.max(40, height - teller - 192));
  const tellers = row(clients, below, teller);
  const boxes = row(accounts, 14, LOW.account);
  const end = below + teller + 8;
  return {
    look: 'phone',
    brief: true,
    low: true,
    accounts: boxes,
    tellers,
    threads: tellers.map((from, i) =>
      boxes.map((to) => upAndAcross(from, to, { level: below - 12 - i * 10, shift: i * 44 - 22 })),
    ),
    under: { x: pad, y: 10, width: inner, height: end - 10 },
    middle: { x: pad, y: end, width: inner, height: Math.max(0, height - end) },
  };
}

/** Half of the accounts above the clients, half below. Replicas stand on the outer sides. */
function onPhone({ width, height, accounts: count, tellers: clients }: BankInput): BankLayout {
  const full = 10 + 2 * PHONE.chips + 2 * PHONE.account + PHONE.teller + 2 * PHONE.least + SUMS;
  const { pad, chips, account, teller } = height < full ? PHONE_LOW : PHONE;
  const above = Math.ceil(count / 2);
  const below = count - above;
  const inner = width - 2 * pad;
  const spare = height - 2 * chips - 2 * account - teller - 84;
  const gap = Math.max(PHONE.least, Math.min(PHONE.gap + 8, spare / 2));
  const row = (n: number, y: number, tall: number): Box[] =>
    Array.from({ length: n }, (_, i) => {
      const each = (inner - 12 * (n - 1)) / n;
      return { x: pad + i * (each + 12), y, width: each, height: tall };
    });
  const first = 10 + chips;
  const middle = first + account + gap;
  const last = middle + teller + gap;
  const accounts = [...row(above, first, account), ...row(below, last, account)];
  const tellers = row(clients, middle, teller);
  const end = last + account + chips;
  return {
    look: 'phone',
    brief: above > 1,
    low: false,
    accounts,
    tellers,
    threads: tellers.map((from) => accounts.map((to) => upOrDown(from, to))),
    under: { x: pad, y: 10, width: inner, height: end - 10 },
    middle: { x: pad, y: end + 4, width: inner, height: Math.max(0, height - end - 8) },
  };
}

function upOrDown(from: Box, to: Box): Lane {
  const x = Math.min(Math.max(centreOf(from).x, to.x + 14), to.x + to.width - 14);
  return to.y < from.y
    ? [
        { x, y: from.y },
        { x, y: to.y + to.height },
      ]
    : [
        { x, y: from.y + from.height },
        { x, y: to.y },
      ];
}
