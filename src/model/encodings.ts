import { unlessThrows } from './values.js';

/** Whether a text is a label of the Encoding Standard: https://encoding.spec.whatwg.org/#names-and-labels */
export const isEncoding = (label: string): boolean => unlessThrows(() => new TextDecoder(label)) !== undefined;

export const ENCODING_FORMS = 'an encoding such as windows-1252, gb18030 or shift_jis';
