/** The output of `etcdctl member list`, in which a script looks up the ID of a member (etcd's `makeMemberListTable`). */
import { MEMBER_ID_PREFIX } from '../commands/etcd-members.js';
import { parseArguments } from '../commands/flags.js';
import { parseCommand } from '../commands/parse.js';
import { leavesOf } from '../groups.js';
import { joinLines, type Output } from '../text/evaluation.js';
import { OMITTED_LINES, UNKNOWN_FIELD } from '../text/fields.js';
import { eventsFrom } from './failures/history.js';
import { spender, type State } from './state.js';

const CONNECTION_FLAGS = 'endpoints= cacert= cert= key= user= password= command-timeout= dial-timeout=';

/** Whether the script has added every member again that it may have removed. */
function hasInitialMembers(state: State): boolean {
  const steps = leavesOf(eventsFrom(state.history, 0).flatMap((event) => event.steps));
  spender(state)(steps.length / 50);
  const removed = new Set<string>();
  for (const { action, command } of steps.map(({ document }) => document)) {
    if (action === 'etcd-member') return false;
    for (const { memberChange, tags, effect } of typeof command === 'string' ? parseCommand(command).calls : []) {
      if (memberChange?.kind === 'remove') removed.add(memberChange.member);
      else if (memberChange?.kind === 'add') removed.delete(memberChange.member);
      else if (tags?.includes('may-remove-etcd-member') || effect.kind === 'delete-nodes') return false;
    }
  }
  return removed.size === 0;
}

/** A loop or a branch may test the status of a member, which is unknown. */
function isCondition({ frame }: State): boolean {
  for (let inner = frame; inner?.parent; inner = inner.parent) {
    const outer = inner.parent.node;
    if ('clause' in outer && outer.clause === inner.node) return true;
  }
  return false;
}

/** The order of the lines is unknown, so the output counts as partial. */
export function listMembers(state: State, args: readonly string[]): Output | undefined {
  const members = state.session.context.inventory?.etcd?.members;
  const { operands, unknown } = parseArguments(args, CONNECTION_FLAGS);
  if (!members || operands.join(' ') !== 'member list' || unknown.length > 0) return undefined;
  if (isCondition(state) || !hasInitialMembers(state)) return undefined;
  const lines = members.map(({ name, address = UNKNOWN_FIELD }) => {
    const url = `${UNKNOWN_FIELD}://${address}:${UNKNOWN_FIELD}`;
    return [MEMBER_ID_PREFIX + name, UNKNOWN_FIELD, name, url, url, UNKNOWN_FIELD].join(', ');
  });
  return { text: joinLines(lines) + OMITTED_LINES, status: 0 };
}

/** Whether a pattern of grep, or the condition of an awk program, is the name or the address of exactly one member in that output. */
export function searchesOneMember(pattern: string, input: string): boolean {
  if (!input.startsWith(MEMBER_ID_PREFIX)) return false;
  const word = /^\/([^/]+)\/ *\{/.exec(pattern)?.[1] ?? pattern;
  const [line = '', ...others] = input.split('\n').filter((one) => one.includes(word));
  return others.length === 0 && (line.includes(`, ${word},`) || line.includes(`//${word}:`));
}
