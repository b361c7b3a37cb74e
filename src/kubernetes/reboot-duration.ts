import type { Range } from '../model/duration.js';

/** From the stop of a host until its Node is Ready. An estimate, which is wide on purpose: the verdict covers the whole range. */
export const ASSUMED_REBOOT_DURATION: Range = { least: 120_000, likely: 300_000, most: 900_000 };

/** Whether a limit in milliseconds counts as too short for a reboot: it is below the stated range's maximum, or the assumed minimum. */
export const mayExpireDuringReboot = (limit: number, stated: Range | undefined): boolean =>
  limit < (stated?.most ?? ASSUMED_REBOOT_DURATION.least);
