/**
 * After this time, a test takes another program for hung. CI runs most tests at the lowest priority beside the lab,
 * where a process may get no CPU time for minutes.
 */
export const HANG_TIMEOUT_MS = 600_000;
