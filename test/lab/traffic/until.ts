import { setTimeout as pause } from 'node:timers/promises';

/** Polls `outstanding` until the list is empty, and rejects with the last list after `seconds`. */
export async function untilNone(what: string, seconds: number, outstanding: () => Promise<readonly string[]>): Promise<void> {
  const deadline = Date.now() + seconds * 1000;
  for (let names = await outstanding(); names.length > 0; names = await outstanding()) {
    if (Date.now() > deadline) throw new Error(`${what} after ${seconds} s: ${names.join(', ')}`);
    await pause(500);
  }
}
