import { unknownValue } from '../../source/shell.js';
import type { Output } from '../text/evaluation.js';

/** The result of a check. By default, what it prints on success is unknown. */
export const outcome = (holds: boolean, text = unknownValue('output'), otherwise = ''): Output => ({
  text: holds ? text : otherwise,
  status: Number(!holds),
});
