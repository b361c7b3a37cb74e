/** Reports a loop in a document that waits for a value which it never reads again. For a script, the reader of all paths finds that. */
import { onlyWaits } from '../groups.js';
import { type Loop, runBody } from './loop-forms.js';
import { fork, type State, textOf } from './state.js';

/** A substitution, a test of a file, or a variable that changes without an assignment. */
const LOOKS_OUTSIDE = /\$\(|`|[<>]\(|(?:\[|test|!|-[ao]) +-[a-mp-yA-Z] |\b(?:SECONDS|RANDOM|EPOCH\w+)\b/;
const TESTS_VALUE = /^\s*(?:! +)?(?:echo |printf |\[\[? |test |(?:grep|jq) .*<<<).*\$/;
const FILTER = /^\s*(?:grep|jq|awk|cut|tr|wc) /;

function onlyTestsVariables(clause: string): boolean {
  const pipelines = clause.split(/&&|\|\||[;\n](?=\s*\S)/).map((pipeline) => pipeline.split('|'));
  return (
    !LOOKS_OUTSIDE.test(clause) && pipelines.every(([first, ...rest]) => TESTS_VALUE.test(first!) && rest.every((one) => FILTER.test(one)))
  );
}

function onlyPauses(state: State, loop: Loop): boolean {
  const trial = fork(state, { fails: () => false });
  if (runBody(trial, loop) || trial.observations.length > 0 || trial.guesses !== state.guesses) return false;
  const assigns = trial.variables.entries().some(([name, value]) => state.variables.get(name) !== value);
  return !assigns && trial.seconds > state.seconds && trial.steps.every(onlyWaits);
}

export function reportStaleLoop(state: State, loop: Loop): void {
  const { node, at } = loop;
  if (!state.session.isSupervised || state.fails || node.type !== 'While' || state.observations.length === 0) return;
  if (!onlyTestsVariables(textOf(state, node.clause)) || !onlyPauses(state, loop)) return;
  state.problems.push({
    at,
    severity: 'warning',
    message: 'this loop tests a value that it never reads again, so it ends at once or never',
    advice: '',
    repair: 'read the value inside the loop',
  });
}
