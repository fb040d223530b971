// RaftScope's gestures for all election timers: lines of the console, with a key.

export const TIMER_GESTURES = [
  {
    key: 'A',
    word: 'Align election timers',
    shows:
      'All stores wait equally long. Without a leader they all ask for votes at once, so the votes split.',
    line: 'align-timers',
  },
  {
    key: 'T',
    word: 'Spread election timers',
    shows:
      'All stores wait for different times. Without a leader one of them asks first, so one election is enough.',
    line: 'spread-timers',
  },
] as const;
