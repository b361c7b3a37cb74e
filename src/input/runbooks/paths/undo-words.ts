/** Whether unknown work may also end the cordon of its node. The vocabulary is our own. Its words can raise a question, and never protect. */
import { showUnknown } from '../../../source/shell.js';

const CORDONS = /cordon|drain|schedulable/i;
const RETIRES =
  /delet(?!e (?:pods?|po|jobs?)\b)|remov|destroy|terminat|decom|retir|(?<![a-z])reset(?![a-z])|wipe|purge|replac|uninstall|leave|shut|halt|off\b|scale|resiz/i;
const MAINTAINS = /reboot|restart|upgrad|updat|patch|flash|cycle/i;

/** In the name of a program, a script or a subcommand. */
const FINISHES = /undo|resum|restor|join|enabl|finish|post[-_]|complet|online|return/i;
/** The same, except on a host, where these words mostly have other meanings. */
const RELEASES = /back(?!up)|releas|activat|unlock|maint|ready|(?<![a-z])(?:up|end|done)(?![a-z])/i;

/** A script, an interpreter, or a command whose program or verb is a variable. */
const MAY_DO_ANYTHING = /\.\/|\.(?:sh|py|ya?ml)\b|\b(?:(?:ba)?sh|python3?|make|ansible\S*|terraform|tofu)\s|^(?:\S+ )?\W?\$/;

/** The undo is a call of the API. It belongs where the drain is, and not in the work on the host. */
export function leavesCordon(command: string, isOnHost: boolean): boolean {
  const text = showUnknown(command);
  const isScript = MAY_DO_ANYTHING.test(text);
  const name = isScript || isOnHost ? text : text.split(/\s+/, 2).join(' ');
  if (CORDONS.test(text) || RETIRES.test(text) || FINISHES.test(name)) return false;
  return isOnHost || (!RELEASES.test(name) && (!isScript || MAINTAINS.test(text)));
}
