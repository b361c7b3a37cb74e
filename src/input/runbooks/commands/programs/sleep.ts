import { type Program, READ_ONLY } from '../program.js';

export const sleep: Program = (words) => {
  const [, amount, unit] = /^(\d+(?:\.\d+)?)([smh]?)$/.exec(words.join(' ')) ?? [];
  return amount === undefined ? { ...READ_ONLY, immediate: false } : { effect: { kind: 'sleep', duration: `${amount}${unit || 's'}` } };
};
