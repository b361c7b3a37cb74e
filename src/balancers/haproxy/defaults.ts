/**
 * HAProxy's defaults: see "Server and default-server options" in doc/configuration.txt (the same in 2.6.12 and in 3.5-dev of August 2026).
 */
export const CHECK = { inter: '2s', fall: 3, rise: 2 } as const;
export const ON_MARKED_DOWN = 'none';
