/** Justfiles and Taskfiles whose recipes only print. */
export const JUST_FILES = {
  justfile: `set dotenv-load
set shell := ["bash", "-euo", "pipefail", "-c"]
import 'shared.just'
import? 'absent.just'
mod nodes
mod? absent
alias g := greet

zone := "east" # a comment
site := zone + '-' + late
late := if zone == "east" { "1" } else if zone =~ '^w' {
  "2"
} else { "3" }
export REGION := uppercase(zone) / "a"
counted := \`echo one two | cut -d' ' -f2\`

first:
    @echo first

[doc('Greets'), group: 'people']
greet who greeting=("hello-" + site) *rest:
    echo {{ greeting }} {{who}} \\
        "[{{ rest }}]"

    # a comment
    -@echo '{{{{ braces }}'

all: (greet "a") first (greet "a") (greet "b" zone) && first
\techo all

text:
    echo {{ replace("a.b.c", ".", "-") }} {{ trim_start_match("v1.2", "v") }} {{ quote("it's") }} {{ file_stem("x/y.yaml") }}
    echo {{ replace_regex("cp-12", '([a-z]+)-([0-9]+)', '\${2}_\${1}') }} {{ prepend("n-", "a  b") }} {{ append(":1", "a b") }}
    echo {{ join("a", "b") }} {{ env("UNSET", "fallback") }} {{ f'{{zone}}!' }} {{ """
      indented""" }}

[positional-arguments]
script +words:
    #!/usr/bin/env bash
    for word in "$@"; do
      echo "$word" {{ counted }} {{ shell('echo $1', zone) }}
    done

[env('EXTRA', 'extra')]
environment $NODE:
    echo $NODE $REGION $TIER $EXTRA {{ env("TIER") }}

[windows]
once:
    echo windows

[unix]
once:
    echo unix

[arg('node', long), arg('force', short='f', value='yes')]
options node='none' force='no' rest='':
    echo {{ node }} {{ force }} {{ rest }}
`,
  '.env': 'TIER="silver" # a comment\n',
  'shared.just': 'imported: once\n  echo {{ zone }} {{ file_name(source_file()) }}\n',
  'nodes/mod.just': `zone := "inner"

show node:
  echo {{ node }} {{ zone }} $REGION $TIER $(basename $PWD) {{ file_name(source_directory()) }}

[default]
[script('bash')]
[working-directory: 'deep']
where:
  name=$(basename "$PWD")
  echo $name

nested:
  just greet nested
`,
  'nodes/deep/.keep': '',
  'other/justfile': 'set fallback\nlocal:\n  echo local\n',
};

export const TASK_FILES = {
  'Taskfile.yaml': `version: '3'
dotenv: [.env]
includes:
  nodes: { taskfile: ./nodes, dir: ./nodes, aliases: [n], vars: { POOL: included } }
  plain: plain.yml
  flattened: { taskfile: flat.yml, flatten: true }
  absent: { taskfile: absent.yml, optional: true }
env:
  REGION: '{{.ZONE}}-a'
vars:
  ZONE: east
  SITE: '{{.ZONE}}-{{.LATE | default "1"}}-{{.TIER}}'
  NAMES: [a, b]
  PORTS: { map: { api: 6443 } }
  COUNTED: { sh: echo one two }
tasks:
  default: echo default
  greet:
    aliases: [g]
    vars: { WHO: '{{.WHO | default "world"}}' }
    cmd: echo {{.WHO}} {{.SITE}} {{.TASK}} {{.CLI_ARGS}}
  loops:
    vars: { CSV: 'x,y', COPY: { ref: .NAMES } }
    cmds:
      - { for: [1, '{{.ZONE}}'], task: greet, vars: { WHO: '{{.ITEM}}' } }
      - { for: { var: COUNTED }, task: greet, vars: { WHO: '{{.ITEM}}' } }
      - { for: { var: CSV, split: ',', as: PART }, cmd: 'echo {{.PART}}' }
      - { for: { var: COPY }, cmd: 'echo {{.ITEM}}' }
      - { for: { matrix: { A: [1, 2], B: { ref: .NAMES } } }, cmd: 'echo {{.ITEM.A}}{{.ITEM.B}}' }
  templates:
    - echo {{if eq .ZONE "west" "north"}}1{{else if and .NAMES (not .UNSET)}}2{{else}}3{{end}} {{/* a comment */}}
    - echo {{splitList "/" "a/b/c" | last}} {{printf "%s-%02d" .ZONE 7 | upper}} {{index .NAMES 1}} {{.PORTS.api}} {{len .NAMES}}
    - echo {{range $i, $name := .NAMES -}} {{$i}}={{$name}}{{$.ZONE}} {{end}} {{with .UNSET}}{{.}}{{else}}none{{end}}
    - echo {{$parts := split "." "1.34"}}{{$parts._1}} {{(split "." "1.34")._0}} {{join "," .NAMES}} {{"v1" | trimPrefix "v" | add 1}}
    - echo {{ternary "y" "n" (hasPrefix "ea" .ZONE)}} {{regexReplaceAll "[0-9]+" "cp-12" "N"}} {{q "a b"}} {{\`{{raw}}\`}} {{or .UNSET "z"}}
    - echo {{if ne .UNSET ""}}differs{{end}} {{if eq .UNSET "x"}}equal{{end}}
  passed:
    vars: { COPY: '{{.UNSET}}' }
    cmd: echo {{if eq .COPY ""}}empty{{end}} {{if eq (lower .COPY) "yes"}}yes{{end}} {{if contains "a" .COPY}}a{{end}}
  up-*-*: echo {{index .MATCH 0}} {{index .MATCH 1}}
  environment:
    dir: nodes
    env: { OWN: { sh: echo own } }
    cmd: echo $REGION $TIER $OWN $(basename $PWD) {{base .TASK_DIR}}
  single: { run: once, cmd: echo single }
  order:
    deps: [single]
    cmds:
      - defer: echo deferred
      - defer: { task: greet }
      - task: single
      - { cmd: exit 1, ignore_error: true }
      - |
        for n in 1 2; do
          echo $n
        done
  changed: { run: when_changed, cmd: 'echo {{.WHO}}' }
  repeated:
    cmds:
      - { for: [a, b, a], task: changed, vars: { WHO: '{{.ITEM}}' } }
      - { cmd: 'false | true || echo failed', set: [pipefail] }
  current: { status: ['true'], cmd: echo current }
  conditions:
    preconditions: [{ sh: 'true', msg: never }]
    cmds:
      - task: current
      - { cmd: echo no, if: '[ {{.ZONE}} = west ]' }
      - { cmd: echo yes, if: '[ {{.ZONE}} = east ]' }
      - { cmd: echo windows, platforms: [windows] }
  precedence:
    vars: { SIZE: task }
    cmd: echo {{.ZONE}} {{.SITE}} {{.SIZE}} {{.LATE}} {{.KIND}}
`,
  '.env': 'TIER=silver\n',
  'nodes/Taskfile.yml': `version: '3'
vars: { SIZE: nodes }
tasks:
  default: [{ task: show, vars: { NODE: all } }, { task: ':greet' }]
  show: { requires: { vars: [NODE] }, cmd: 'echo {{.NODE}} {{base .TASKFILE_DIR}}' }
  precedence: echo {{.ZONE}} {{.SIZE}} {{.POOL}} $(basename $PWD)
`,
  'nodes/deep/.keep': '',
  'plain.yml': `version: '3'
vars: { KIND: plain }
tasks:
  precedence: echo {{.ZONE | default "none"}} {{.SIZE | default "none"}} {{.KIND}}
`,
  'flat.yml': "version: '3'\ntasks: { flat: echo flat }\n",
};
