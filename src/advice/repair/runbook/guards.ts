/** What a script or playbook of `fix` does before its first step: it checks its arguments and its cluster, and ends a dry run. */
import { shellWord } from '../../../model/shell-words.js';
import type { ClusterIdentity } from '../../../model/site.js';
import { oneLine, withWords } from '../../../kubernetes/procedure/shell.js';
import type { Stage } from '../../../kubernetes/procedure/stages.js';
import { listItem, yamlLines } from '../write.js';
import { literal } from './ansible-tasks.js';
import { SKIP, unread } from './script-lines.js';

export interface TargetCluster {
  readonly name: string;
  /** Undefined for a written inventory. */
  readonly identity: ClusterIdentity | undefined;
}

const clusterCheck = ({ name, identity }: TargetCluster): string[] =>
  identity
    ? [
        `[ "$(kubectl get ${shellWord(identity.object)} -o 'jsonpath={.metadata.uid}')" = ${shellWord(identity.uid)} ] ||`,
        `  { echo ${shellWord(`The current context is not the cluster ${oneLine(name)}.`)} >&2; exit 1; }`,
      ]
    : [];

function describeStage({ batches, tasks }: Stage): string[] {
  const titles = tasks.flatMap(({ command: { title, isPrecaution, isPlaceholder, bootId, timeout } }) =>
    (isPrecaution ?? isPlaceholder ?? bootId ?? timeout) ? [] : withWords(title, { node: 'the node', address: '' }),
  );
  const nodes = batches.map((batch) => batch.join(' ')).join(', then ');
  return titles.length > 0 ? [oneLine(`${nodes && `${nodes}: `}${titles.join('. ')}.`)] : [];
}

export function scriptGuards(stages: readonly Stage[], cluster: TargetCluster): string[] {
  const intro = `Dry run${cluster.identity ? '' : ', without a check of the cluster, whose uid the input lacks'}. The steps are:`;
  const lines = [
    `case "$#:$*" in 0: | 1:--dry-run) ;; *) echo "Usage: bash $0 [--dry-run]. Nothing was changed." >&2; exit 2 ;; esac`,
    ...clusterCheck(cluster),
    '# shellcheck disable=SC2016,SC2028',
    'if [ $# -gt 0 ]; then',
    ...[intro, ...stages.flatMap(describeStage)].map((text) => `  echo ${shellWord(text)}`),
    '  exit 0',
    'fi',
  ];
  return unread(lines.join('\n'));
}

export function clusterCheckTask(cluster: TargetCluster): string[] {
  const cmd = literal(clusterCheck(cluster).join(''));
  const task = {
    name: 'Check the cluster',
    'ansible.builtin.shell': { cmd },
    vars: { ansible_become: false },
    check_mode: false,
    changed_when: false,
  };
  return cluster.identity ? [SKIP, ...listItem(yamlLines(task))] : [];
}

/** With `--check`, Ansible would skip the commands, but still run the prompts and retry the waits. */
export const END_DRY_RUN = '- { name: End a dry run, ansible.builtin.meta: end_play, when: ansible_check_mode }';

/** The user's own script has its own arguments. Unless it parses `--dry-run`, it would ignore that one and do its work. */
export function refusingDryRun(script: string): string {
  // A pattern of `case`, or a comparison.
  if (/(?:^|;;|\bin)[\s(]*(?:-[\w-]+ ?\| ?)*["']?--dry-run["']? ?[|)]|\[ .*= ["']?--dry-run["']? \]/m.test(script)) return script;
  const guard = `case " $* " in *' --dry-run '*) echo 'This script has no dry run. Nothing was changed.' >&2; exit 2 ;; esac ${SKIP}\n`;
  return script.replace(/^(?:#!.*\n)?/, (shebang) => shebang + guard);
}
