import { MAX_DURATION, milliseconds } from '../../../model/duration.js';
import { isEncoding } from '../../../model/encodings.js';
import { isZone, localTime } from '../../../model/time-zone.js';

/** The checks behind the `format` keywords of the schemas. The generated validators call them by name. */
export const formats = {
  /** Limits a duration to a year. A malformed one passes, because the schema's pattern rejects it. */
  'within-a-year': (text: string): boolean => (milliseconds(text) ?? 0) <= MAX_DURATION,
  /** A valid calendar date and time of day. */
  'local-time': (text: string): boolean => localTime(text) !== undefined,
  /** The name of a time zone that the platform knows. */
  'time-zone': isZone,
  /** A label of the Encoding Standard. */
  encoding: isEncoding,
};
