/** Lines such as `worker-1|$kernel`, in which a script keeps what it has found out about a node. Their known fields remain usable. */
import { hasUnknown, replaceUnknown } from '../../../source/shell.js';
import { resolveHost } from '../hosts.js';
import { UNKNOWN_FIELD } from '../text/fields.js';
import type { State } from './state.js';

const MAX_FIELDS = 20;

/** Whether one field of a line is a node. Each unknown value in it is then taken to lie within one field. */
export const isRecordLine = ({ session }: State, line: string): boolean =>
  !line.includes('\n') &&
  line.split(/[\s,|;:=]/, MAX_FIELDS).some((field) => field !== '' && !hasUnknown(field) && resolveHost(session.context.inventory, field));

/** The input for a filter that only selects and orders fields and lines. */
export const withUnknownFields = (state: State, input: string): string =>
  input.replaceAll(/.+/g, (line) => (hasUnknown(line) && isRecordLine(state, line) ? replaceUnknown(line, () => UNKNOWN_FIELD) : line));
