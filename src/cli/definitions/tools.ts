/** The commands for rules, schemas and setup. */
import type { Definition } from '../command.js';
import { color, config, help, only, output, quiet } from './options.js';

export const EXPLAIN: Definition = {
  name: 'explain',
  usage: 'explain RULE',
  summary: 'explain a rule with sources and examples, or list the rules of an area',
  options: [output, config, color, help],
  takes: { least: 1, most: 1, what: 'RULE' },
};

export const RULES: Definition = {
  name: 'rules',
  usage: 'rules',
  summary: 'list all rules',
  options: [{ name: 'relations', help: 'list the relations and fields available to custom rules' }, output, config, color, help],
  takes: { least: 0, most: 0, what: '' },
};

export const TEST: Definition = {
  name: 'test',
  usage: 'test [DIR ...]',
  summary: 'run the test cases of rules',
  details: `DIR is a directory of custom rules (area/hazard/rule.yaml). The default is the configured and
bundled rules. bad.yaml must trigger its rule at the lines marked "# <-"; good.yaml must not.
A case can also test timing: "# at 9m10s: dns-resolution, worker-*, 26m to 30m".

Exit status: 0 all cases pass; 1 a case fails; 2 a rule fails to load, or invalid usage.`,
  options: [output, config, only, color, help],
  takes: { least: 0, most: Number.POSITIVE_INFINITY, what: 'DIR' },
};

export const SCHEMA: Definition = {
  name: 'schema',
  usage: 'schema KIND',
  summary: 'print the JSON Schema of an input document or of -f json output',
  details: `KIND is inventory, plan, drill, config or versions; report (of lint), timeline (of simulate) or
difference (of diff); or drainable, waves, next-wave, fix, upgradable or gate.`,
  options: [output, help],
  takes: { least: 1, most: 1, what: 'KIND' },
};

export const INIT: Definition = {
  name: 'init',
  usage: 'init [rule ID]',
  summary: 'create a starter configuration, inventory and plan in this directory',
  details:
    'In a GitOps repository, it creates only the configuration.\n\n"init rule area/hazard" creates a working custom rule with test cases in the first configured\nrules directory. If none is configured, it uses "rules" and adds that to premortem.yaml.\nExisting files are never overwritten.',
  options: [quiet, config, help],
  takes: { least: 0, most: 2, what: 'rule ID' },
};

export const COMPLETION: Definition = {
  name: 'completion',
  usage: 'completion SHELL',
  summary: 'print the completion script for bash, zsh or fish',
  details:
    'bash: source <(premortem completion bash)\nzsh:  source <(premortem completion zsh), after compinit\nfish: premortem completion fish | source',
  options: [output, help],
  takes: { least: 1, most: 1, what: 'SHELL' },
};
