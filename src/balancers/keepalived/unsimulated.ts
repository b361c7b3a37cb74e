import { EFFECT, type Unsimulated } from '../unsimulated.js';
import { amount, type Entry, entry } from './config.js';
import { KEYWORDS } from './keywords.js';
import { syncGroupOf, trackedScripts } from './scripts.js';

const MOVES = 'it changes when the virtual IP moves';
const NUMERIC = /^(?:priority|advert_int|interval|fall|weight|delay_loop|connect_timeout|retry|nb_get_retry|delay_before_retry)$/;
const CHECK_TIMING = ['delay_loop', 'connect_timeout', 'retry', 'nb_get_retry', 'delay_before_retry'];

const found = ({ words, place }: Entry, effect: string): Unsimulated => ({ setting: words[0] ?? 'a template line', effect, place });

/** Lines of any block whose content is not available or not recognized. */
function unreadable(line: Entry, block: keyof typeof KEYWORDS): Unsimulated[] {
  const [keyword] = line.words;
  if (keyword === undefined || (NUMERIC.test(keyword) && !amount(keyword, [line]))) return [found(line, EFFECT.unreadable)];
  if (/^include\w?$/.test(keyword)) return [found(line, 'the file that it names is not read into this block')];
  return KEYWORDS[block].test(keyword) ? [] : [found(line, EFFECT.unknown)];
}

function ofVrrpLine(line: Entry, block: keyof typeof KEYWORDS): Unsimulated[] {
  const [keyword = '', value] = line.words;
  if (!/^(?:track_(?:process|file|bfd)|preempt_delay|vrrp_(?:startup_delay|down_timer_adverts))$/.test(keyword))
    return unreadable(line, block);
  return value === '0' ? [] : [found(line, MOVES)];
}

/** The settings of a `vrrp_instance` that could change the result and are not simulated (keepalived.conf(5)). */
export function unsimulatedOfInstance(instance: Entry, entries: readonly Entry[]): Unsimulated[] {
  const globals = entries.filter(({ words }) => words[0] === 'global_defs').flatMap(({ body }) => body);
  const own = [
    ...instance.body.flatMap((line) => ofVrrpLine(line, 'instance')),
    ...(syncGroupOf(instance, entries)?.body ?? []).flatMap((line) => ofVrrpLine(line, 'group')),
    ...globals.flatMap((line) => ofVrrpLine(line, 'global')),
  ];
  const scripts = trackedScripts(instance, entries).flatMap(({ line, script, reversed, ignored }) => {
    if (ignored) return [found(line, 'keepalived ignores a weighted script in a sync group without sync_group_tracking_weight')];
    if (!script) return [found(line, 'this file has no vrrp_script with that name')];
    return reversed
      ? [{ setting: 'weight reverse', effect: MOVES, place: line.place }]
      : script.body.flatMap((setting) => unreadable(setting, 'script'));
  });
  return [...own, ...scripts];
}

/** The unsimulated settings of a `virtual_server`. Only the first checker of its first `real_server` is simulated. */
export function unsimulatedOfServer(server: Entry, members: readonly Entry[], checkersOf: (member: Entry) => Entry[]): Unsimulated[] {
  const checkers = new Set(members.flatMap(checkersOf));
  const result = [server, ...members].flatMap(({ body }) => body.filter((line) => !checkers.has(line)).flatMap(ofServerLine));
  let simulated: string | undefined;
  for (const member of members) {
    const [checker, ...others] = checkersOf(member);
    if (!checker) continue;
    const check = [checker.words[0], ...CHECK_TIMING.map((name) => amount(name, checker.body, member.body, server.body)?.value)].join();
    simulated ??= check;
    if (check !== simulated) result.push(found(checker, EFFECT.differs));
    result.push(
      ...others.map((other) => found(other, "only a member's first checker is used")),
      ...checker.body.flatMap((line) => unreadable(line, 'checker')),
    );
    for (const [index, name] of ['connect_ip', 'connect_port'].entries()) {
      const target = entry(name, checker.body);
      if (target && target.words[1] !== member.words[index + 1]) result.push(found(target, EFFECT.otherTarget));
    }
  }
  return result;
}

function ofServerLine(line: Entry): Unsimulated[] {
  const [keyword, value] = line.words;
  if (keyword === 'quorum' && Number(value) > 1) return [found(line, EFFECT.minimum)];
  if (keyword === 'hysteresis' && Number(value) > 0) return [found(line, EFFECT.minimum)];
  if (keyword === 'uthreshold' && Number(value) > 0) return [found(line, EFFECT.refuses)];
  if (keyword === 'inhibit_on_failure') return [found(line, 'a failed member keeps its connections')];
  return unreadable(line, 'server');
}
