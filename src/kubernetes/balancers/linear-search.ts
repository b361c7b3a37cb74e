import { RE2JS } from 're2js';
import { unlessThrows } from '../../model/values.js';

/** Searches for a regular expression in linear time. Undefined if RE2 does not support the pattern. */
export default function linearSearch(pattern: string, text: string): boolean | undefined {
  return unlessThrows(() => RE2JS.compile(pattern).matcher(text).find());
}
