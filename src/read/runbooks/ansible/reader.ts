import { parseYaml } from '../../../source/yaml/parse.js';
import type { Input } from '../../fragment.js';
import { type FileSpan, RunbookError, type RunbookReader } from '../runbook.js';
import { openShell } from '../shell/shell.js';
import { deriveGroupsOf, deriveSoleGroup } from './derived-groups.js';
import { type Located, parseDocument } from './documents.js';
import { parseOptions } from './options.js';
import { folderOf } from './paths.js';
import { runPlaybook, withRun } from './playbook.js';
import { openProject, type Project, projectFolders, TAGS } from './project.js';

/** A YAML list whose items have `hosts` or import a playbook. */
function isPlaybook({ file, text }: Input): boolean {
  if (/\.(?:md|markdown|sh|bash|csv|tsv)$/i.test(file)) return false;
  const firstLine = /^\uFEFF? *(?!#|---|%YAML)(\S.*)/m.exec(text)?.[1] ?? '';
  return (
    /^-(?:\s|$)/.test(firstLine) &&
    /^\uFEFF?[ -]{2,6}(?:\{ ?)?(?:hosts|(?:ansible\.builtin\.)?import_playbook) ?:/m.test(text) &&
    !/^[ -] apiVersion:/m.test(text)
  );
}

function completeGroups({ inventory, context }: Project, playbook: Located, at: FileSpan): void {
  deriveGroupsOf(inventory, context.inventory, playbook);
  const name = deriveSoleGroup(inventory, context.inventory, playbook);
  if (name !== undefined)
    context.report({
      at,
      severity: 'warning',
      message: `assuming that the group ${name} has all nodes of the cluster`,
      advice: `list its hosts with --var groups.${name}=HOST,HOST`,
    });
}

/** Reads an Ansible playbook. The arguments after `--` are options of ansible-playbook. */
export const ansibleReader: RunbookReader = {
  format: 'ansible',
  accepts: isPlaybook,
  comments: ({ file, text }) => parseYaml(file, text).source.comments(),
  read({ file, text }, context) {
    const at = { file, start: 0, end: 1 };
    const playbook = parseDocument(file, text);
    const tags = context.variables.get(TAGS);
    const options = parseOptions([...(tags ? ['--tags', tags] : []), ...context.args], at, context);
    if (options.operands.length > 0)
      throw new RunbookError(at, `expected options of ansible-playbook after --, but found ${options.operands[0]}`);
    const project = openProject({ options, directory: '.', folders: projectFolders(folderOf(file)), isInScript: false }, at, context);
    if (project.inventory.isDerived) completeGroups(project, playbook, at);
    return withRun(project, openShell, at, (run) => runPlaybook(run, playbook));
  },
};
