import { noteTasksOf } from './tasks.js';
import { parseYaml } from '../../../source/yaml/parse.js';
import type { Input } from '../../read/fragment.js';
import { type FileSpan, type RunbookContext, RunbookError, type RunbookReader } from '../runbook.js';
import { openShell } from '../shell/shell.js';
import { CREATES_GROUPS, deriveGroupsOf, deriveSoleGroup, nodeGroupsOf } from './derived-groups.js';
import { children, joinPath, type Located, parseDocument } from './documents.js';
import { listOf, mappingOf, textOf } from './jinja/values.js';
import { parseOptions } from './options.js';
import { dirName } from '../../../source/paths.js';
import { procedureOfPlaybook } from './paths/plays.js';
import { withStandIns } from './paths/stand-ins.js';
import { openRun, runPlaybook, withRun } from './playbook.js';
import { openProject, type Project, projectFolders, TAGS } from './project.js';
import { shortName } from './task.js';

const MAX_PLAYS = 50;

/** A YAML list whose items have `hosts` or import a playbook. */
function isPlaybook({ file, text }: Input): boolean {
  if (/\.(?:md|markdown|sh|bash|csv|tsv)$/i.test(file)) return false;
  const firstLine = /^ *(?!#|---|%YAML)(\S.*)/m.exec(text)?.[1] ?? '';
  return (
    /^-(?:\s|$)/.test(firstLine) &&
    /^[ -]{2,6}(?:\{ ?)?(?:hosts|(?:ansible\.builtin\.)?import_playbook) ?:/m.test(text) &&
    !/^[ -] apiVersion:/m.test(text)
  );
}

/** The playbook with the plays of those that it imports, to see all of its groups. Unchanged if one is missing or creates groups. */
function withImportedPlays(playbook: Located, { files }: RunbookContext): Located {
  const plays: unknown[] = [];
  for (const play of listOf(playbook.value)) {
    const [, name] = Object.entries(mappingOf(play)).find(([key]) => shortName(key) === 'import_playbook') ?? [];
    if (name === undefined) {
      plays.push(play);
      continue;
    }
    const file = joinPath(dirName(playbook.source.file), textOf(name));
    const text = files.read(file);
    if (text === undefined || CREATES_GROUPS.test(text) || plays.length > MAX_PLAYS) return playbook;
    plays.push(...listOf(parseDocument(file, text).value));
  }
  return { ...playbook, value: plays };
}

function completeGroups({ inventory, context }: Project, playbook: Located, at: FileSpan): void {
  const group = deriveSoleGroup(inventory, context, playbook);
  deriveGroupsOf(inventory, context.inventory, playbook);
  if (group)
    context.report({
      at,
      severity: 'warning',
      message: `assuming that the group ${group.name} has ${group.members} of the cluster`,
      advice: `list its hosts with --var groups.${group.name}=HOST,HOST`,
      missingVariables: [`groups.${group.name}=HOST,HOST`],
    });
}

const optionsFromVariables = ({ variables }: RunbookContext): string[] =>
  Object.entries({ '--tags': variables.get(TAGS), '--limit': variables.get('ansible_limit') }).flatMap(([option, value]) =>
    value ? [option, value] : [],
  );

function openPlaybook(
  { file, text }: Input,
  context: RunbookContext,
): { at: FileSpan; playbook: Located; whole: Located; project: Project } {
  const at = { file, start: 0, end: 1 };
  const playbook = parseDocument(file, text);
  const options = parseOptions([...optionsFromVariables(context), ...context.args], at, context);
  if (options.operands.length > 0)
    throw new RunbookError(at, `expected options of ansible-playbook after --, but found ${options.operands[0]}`);
  const whole = withImportedPlays(playbook, context);
  const folders = projectFolders(dirName(file));
  const project = openProject({ options, directory: '.', folders, isInScript: false, nodeGroups: nodeGroupsOf(whole) }, at, context);
  return { at, playbook, whole, project };
}

/** Reads an Ansible playbook. The arguments after `--` are options of ansible-playbook. */
export const ansibleReader: RunbookReader = {
  format: 'ansible',
  accepts: isPlaybook,
  comments: ({ file, text }) => parseYaml(file, text).source.comments(),
  read(input, context) {
    const { at, playbook, whole, project } = openPlaybook(input, context);
    if (project.inventory.isDerived) completeGroups(project, whole, at);
    const steps = withRun(project, openShell, at, (run) => runPlaybook(run, playbook));
    for (const play of children(playbook, 'plays')) noteTasksOf(play, context);
    return steps;
  },
  readProcedure(input, context) {
    const { at, playbook, project } = openPlaybook(input, { ...context, inventory: undefined });
    return procedureOfPlaybook(openRun(withStandIns(project), openShell, at), playbook);
  },
};
