/** English. `words.ts` explains the notation. */
export const en = {
  // Instructions
  uncordon: 'un cordon',
  cordon: 'cordon off, cordon',
  drain: 'drain, evacuate',
  evict: 'evict',
  reboot: 'reboot, power cycle, hard reset, cold boot',
  restart: /\brestart\b(?! counts?\b)|\bbounce\b/,
  shutdown: 'shut down, power off, turn off, switch off, power down, halt',
  start: /power[- ]?(?:on|up)|turn on|start(?! by| with)|boot/,
  stop: 'stop',
  patch:
    /patch|(?:apply|install) (?:the |all )?(?:\w+ ){0,2}(?:patches|updates)|up(?:date|grade) (?:the |all )?(?:(?:os |system )?packages|os|kernel)/,
  upgrade:
    /upgrade|update(?= (?:the |each |all )?(?:\w+ )?(?:control[- ]plane|node ?(?:group|pool)s?|worker nodes)\b(?! \w*(?:config|version|image|ip|label)))/,
  backup: /back ?up|(?:take an? )?snapshot|(?:take|create|save)(?= (?:an? )?etcd (?:snapshot|backup))/,
  wait: 'wait, pause, sleep, observe, monitor, soak',
  check: 'verify, check, confirm, ensure, make sure, validate',
  notify: 'notify, announce, inform, record',
  other: `delete, remove, replace, terminate, destroy, kill, reset, reimage, rebuild, reinstall, decommission, unplug, disconnect, fail over,
    scale, resize, recycle, take, bring, shut, power, turn`,
  run: 'run, execute, issue, type, enter',
  login: '^ssh, ^log in, ^log into, ^connect to',
  edit: 'bump*, chang*, edit*, increas*, modif*, rais*, set, setting, updat*',
  abrupt: 'power cycle, hard reset, hard reboot, cold boot',
  noWait: /\b(?:(?:do not|don['’]t|no need to|need not) wait|without waiting)\b(?! (?:for )?(?:more|longer|too))[^,;:.]*/,
  // Disruptions in any grammatical form
  rebooting: 'reboot*, power cycl*',
  restarting: /\brestart(?! counts?\b)\w*/,
  stopping: 'halt*, shut down*, shutting down, power off*, powered off, powering off, power down, powered down, powering down',
  draining: 'drain*, evict*',
  // Their objects
  machine: 'node*, host, hosts, server*, machine*, vm, vms, instance*, worker*, master*, control plane',
  software: 'pod, pods, container*, service*, deployment*, workload*, daemon*, process*',
  infrastructure: 'member*, balancer*, cluster, os, it down, it off, them down, them off',
  part: `firewall*, iptables, kernel*, module*, driver*, firmware, bios, bmc, disk*, drive*, volume*, mount*, file system*, swap, memory, cpu*,
    nic*, interface*, mtu, sysctl*, network*, route*, port*, cable*, rack*, power, package*, cert*, ca, key, keys, secret*, dns, cni, ingress*, namespace*,
    pool*, replica*, stateful set*, operator*, manifest*, config*, setting*, taint*, label*, database*, storage, cache*, data, everything`,
  paperwork: `ticket*, request*, change, changes, incident*, issue*, card, form, cmdb, inventory, asset database, spreadsheet*, sheet, wiki, runbook*, docs,
    document*, checklist*, report*, note, notes, comment*, summary, screenshot*, calendar, window, banner, page, dashboard*, graph*, alert*,
    alarm*, silence*, downtime, message*, notice*, notification*, announcement*, mail*, email*, chat, slack, channel*, thread, team*, owner*, engineer*,
    customer*, stakeholder*, on call, shift, approv*, sign off, access, test, tests, result*, output, time, times, maintenance log, change log,
    kubectl, cli, vpn, terminal*, browser, laptop, workstation`,
  changing: `apply, applie*, install*, re install*, uninstall*, deploy*, re deploy*, upgrad*, downgrad*, updat*, patch*, enabl*, re enabl*, disabl*,
    activat*, deactivat*, remov*, delet*, destroy*, drop*, purg*, prun*, flush*, wipe*, eras*, format*, re format*, clear*, clean*, empty, rotat*,
    renew*, revok*, regenerat*, reset*, replac*, swap*, migrat*, move*, scale*, resiz*, expand*, shrink*, restor*, revert*, roll*, edit*, modif*,
    chang*, tune*, overwrit*, configur*, re configur*, set, add, added, creat*, re creat*, turn*, switch*, shut*, start*, restart*, stop*,
    suspend*, paus*, kill*, terminat*, load*, reload*, unload*, mount*, remount*, unmount*, unplug*, disconnect*, detach*, isolat*, block*, cut,
    re imag*, flash*, re flash*, rebuil*, provision*, re provision*, decommission*, retir*, recycl*, tear, torn, run, execut*, trigger*, merg*,
    push*, sync*, promot*, fail over, bump*, increas*, decreas*, reduc*, rais*, lower*, boot*, reboot*, drain*, evict*, cordon*, bounc*`,
  recording: /^(?:(?:mark|flag|tick|enter|log) .* (?:in|on)|(?:add|copy|save|upload) .* to) (.*)/,
  delegating: '^ask, ^tell, ^get, ^request, ^instruct, ^remind, ^contact, ^page, ^ping, ^call, ^email',
  past: /^(?!\W*(?:once|after|when|if)\b).*\b(?:was|were|took|ago|would|(?:we|they) \w+ed)\b/,
  balancer: 'balancer, lb, pool member',
  controlPlane: 'control plane*, master*',
  worker: 'worker*, agent*',
  cluster: /\b(?:cluster|kubernetes)\b(?![-/])/,
  role: /\b((?:(?:all|each|every|both|one|any|of|the|first|primary|second|third|last|other|remaining|rest|additional|your|three) ){0,5})(control[- ]?plane|master|worker|agent(?=s\b| node)|node|host|server|machine)(s| (?:node|host|server|machine)s?)?(?![\w-])/,
  unknownRole:
    /(?:\b(?:on|for) |^)(?:the |all )*(?:(?:each|every) (\w+) (?:node|host|machine|server)|(?!\w+ed |these|those|same)(\w+) (?:node|host|machine|server)s)\b/,
  except: /\b(?:except(?: for)?|excluding|other than|but not) ([^():;]+)/,
  place:
    /\b(?:on|onto|from|(?<=\b(?:following|steps|this|below|section|procedure|process) )for|for(?= each| every| all| the (?:other|remaining|first))|(?:ssh|log ?in|log|connect) (?:in)?to)\b/,
  first: 'first, primary',
  second: 'second',
  third: 'third',
  any: 'one, any',
  others: 'other*, remaining, rest, additional',
  each: 'each, every',
  all: 'all, both',
  // Pace and time. `#` stands for a number.
  numbers: 'one, two, three, four, five, six, seven, eight, nine, ten',
  batch:
    /#(%)?[- ](?:[a-z-]+ ){0,3}?(?:at[- ]a[- ]time|per batch)|(?:up to|at most) # [a-z]+ (?:at once|in parallel|simultaneously)|(?:in )?(?:batches|groups) of #(%)?/,
  serial:
    /\b(?:one[- ]by[- ]one|one after (?:another|the other)|in (?:turn|order(?! to)|sequence)|sequential(?:ly)?|serial(?:ly)?|rolling)\b/,
  concurrent: 'all at once, at once, at the same time, in parallel, parallel, simultaneous*, concurrent*, together',
  interval: /\(?\b(\d{1,4} ?[a-z]{1,7}) apart\)?|,? (?:waiting|with) (\d{1,4} ?[a-z]{1,7}) between (?:each|them)(?: node)?/,
  hours: /(?:hours?|hrs?|h)\b/,
  minutes: /(?:minutes?|mins?|m)\b/,
  seconds: /(?:seconds?|secs?|s)\b/,
  limit: 'up to, at most, timeout',
  order: /(?<!in )\border\b(?! to)|\bin (?:this |the following )?order\b(?! to)/,
  // Conditions
  healthy: 'ready, healthy, rejoin*',
  running: 'readyz, health, running, back, up, online, return, returns, quorum, ok',
  state: 'until, till, is, are, be, has, in, as, status, state, become*, come*, show*, report*',
  not: "not, no, never, don't",
  until: 'until',
  once: '^once, ^when, ^after',
  afterwards: 'after, once, when, more, another',
  nextStep: /\bbefore\b.*/,
  failure:
    /^\W*(?:if|in case|should|when)\b(?![^,]{0,120}\b(?:no|nothing|without|(?:not|doesn['’]t|didn['’]t) (?:fail|hang|block|time)s?)\b)[^,]{0,120}\b(?:fail|error|wrong|stuck|hang|block|problem|not come|times? out|prevents|(?:stays|remains|still) not ?ready|(?:does not|doesn['’]t|won['’]t|cannot|can['’]t) (?:come|return|rejoin|recover|finish|complete|become|be evicted))|^\W*(?:to (?:roll ?back|undo|revert)|on failure|(?:stop|abort) if)/,
  prohibition: /\b(?:never|(?:do|must|should) not|(?:don|mustn|shouldn)['’]t|(?<!to )avoid|no need to|instead of)\b(?! forget)/,
  goOn: 'carry on, continue, proceed, go on, go ahead, move on, press on, keep going, skip it, skip that, skip this',
  despite: /\b(?:regardless|anyway|nevertheless|nonetheless|all the same|despite|even (?:if|when|though|with)|no matter|whether or not)\b/,
  harmlessFailure:
    /\b(?:ignore|disregard) (?:\S+ ){0,3}(?:errors?|failures?|time-?outs?)\b|\b(?:errors?|failures?|time-?outs?|unhealthy|not ?ready)\b[^.;,]{0,40}\b(?:(?:is|are) (?:fine|ok(?:ay)?|acceptable)|can (?:safely )?be ignored)\b/,
  instead: /[,:—] ?(?:just|but|instead|only|simply|then)\b/,
  // Sentences
  then: 'and, then, you can, you must, you should, you will, we can, we must, we should, we will, need to, have to, forget to, remember to, sure to, proceed to',
  purpose:
    /\b(?:to (?:apply|bring|get|use|take|load|activate|pick|finish|complete|make|allow|prevent|move|evict|remove|maintain|keep|ensure|let|clear|verify|confirm)|so that|so (?=the|it)|for (?:(?:\w+ )?maintenance|the changes?)|(?:only )?if(?= \S)|(?:as|when) (?:needed|required|necessary)|ignoring|using|via|after (?:it|they) (?:has|have|is|are)|into (?=the|a |rescue)|(?:from|through|in) (?:the |your )?(?:\w+ ){0,2}(?:console|g?ui|portal|panel|dashboard|idrac|ilo|ipmi|bmc|hypervisor|proxmox|vcenter|vsphere|esxi|virtualbox))\b.*/,
  filler: `the, a, an, this, that, it, them, its, on, of, from, for, to, and, then, now, first, next, finally, please, again, also, safely,
    graceful*, cleanly, manually, etc, just, simply, fully, completely, physical, virtual, underlying, drained, cordoned, whole, entire, guest,
    target, affected, selected, all, both, service, version, pod, pods, workload*, os, system, node, nodes, host, hosts, server, servers,
    machine, machines, vm, vms, instance, instances, worker, workers, master, masters, control plane`,
  functionWord: /\s(?:is|are|was|will|can|must|should|does|has|the|an?|and|or|of|with|into|to|from|on|in|for|that|which|commands?|only)\s/,
  imperative: `run, execute, issue, type, enter, use, apply, install, download, update, upgrade, patch, set, edit, change, bump, copy, create,
    add, remove, delete, check, verify, confirm, ensure, make, validate, review, read, watch, wait, monitor, open, go, log, ssh, connect,
    switch, move, take, put, bring, give, let, do, perform, trigger, start, stop, drain, cordon, uncordon, evict, evacuate, boot, shut, power,
    turn, save, back, snapshot, scale, mark, pull, push, merge, commit, sync, fix, follow, find, get, list, look, note, pick, choose, select,
    test, try, call, launch, invoke, finish, complete, continue, proceed, pause, resume, disable, enable, place, prepare, notify, ask, roll,
    force, empty, kill, reset, store`,
  observe: `read, review, watch, look, see, note, find, get, list, compare, inspect, examine, identify, count, expect, ask, tell, warn, contact,
    consult, refer, remember, double check, test, measure, post, attach, paste, document, write down, ping, page, email, escalate, hand over`,
  neutral:
    'use, keep, open, go, log in, log into, log on, ssh, connect, continue, proceed, pick, choose, select, plan, schedule, repeat, work',
  ownSteps: /\b(?:this|these|the following) (?:steps|section|procedure)\b/,
  determiner: 'the, a, an, all, each, every, both, any, this, these, those, it, them, its, their, your, our',
  preposition: `about, above, after, and, as, at, because, before, below, between, but, by, during, except, for, from, if, in, inside, into, like,
    not, of, on, once, only, or, over, per, since, so, than, that, through, to, under, unless, until, via, when, whenever, where, while, with,
    within, without, which, who, whose, what`,
  obligation: /\b(?:must|should|ha(?:s|ve) to|needs?|needed|require[sd]?|necessary|(?:is|are) to be)\b/,
  finite: /\b(?:is|are|was|were|has|had|does|did|will|would|can|cannot|could|may|might|(?:does|did|is|are|was|wo|ca)n['’]t)\b/,
  thirdPerson: `uses, runs, takes, waits, fails, reports, needs, requires, means, makes, keeps, leaves, stays, remains, blocks, hangs, evicts,
    marks, moves, drains, cordons, reboots, restarts, stops, starts, applies, performs, handles, honours, honors, respects, returns, shows,
    prints, works, causes, triggers, defaults, happens, completes, finishes, succeeds, ignores, skips, deletes, removes, creates, replaces`,
  aboutDocument:
    /^(?:(?:use|follow) )?this (?:\S+ )?(?:runbook|document|guide|procedure|page|playbook|sop)\b|^(?:how to|(?:steps|procedure|runbook|guide) (?:to|for))\b/,
  sample:
    /^(?:(?:the|example|sample|expected|typical|command) )*(?:output|results?|response|logs?)(?:\W*$| (?:is|should|will|looks?|from|of)\b)|\b(?:should|will) (?:see|print|show)\b/,
  // References to other steps
  step: 'step, steps, phase, stage, part',
  stepNumber: /\bstep ?(?=\d)/,
  leadIn:
    /^(?:(?:run|execute)(?: this)? |back |then |now )?(?:on|from|for each|(?:ssh|log ?in|log) (?:in)?to|repeat|reboot|shut ?down|power|wait)\b|^(?:for )?(?:(?:control[- ]plane|master|server|worker|agent) nodes|masters|workers|agents):?\s*$/,
  following: 'following, below, perform these steps, run these steps',
  above: 'above',
  repeat:
    /(?:^|, |\b(?:then|now|and|finally|afterwards),? )(?:repeat(?=\W*$|\W+(?:\d|(?:for|on|with|until|the|this|these|that|it|all|each|every|from|above|same|steps?|rows?|process|procedure|per)\b))|do the same|do (?:this|that|these(?: steps)?) (?:for|on)|(?:the )?same (?:steps |thing )?(?:for|on))\b/,
  range: /(?:steps?|rows?|(?<=repeat)(?= \d+ ?[-–~])) ?(\d+)(?: ?(?:[-–~]|to|through|and) ?(?:step )?(\d+))?/,
  likewise:
    /^\W*same as\b|\b(?:the same (?:steps|procedure|process|way|for|on)|likewise|and so on|back to step|(?:continue|proceed|move on) (?:with|to|for) (?:each|the (?:next|other|remaining) (?:node|worker|master|control)|[a-z-]+\d))/,
  // Titles
  rollback:
    /^(?:(?:emergency|appendix\W*\w?|how to|failure)\W+)?(?:roll(?:ing)?[- ]?back|back[- ]?out|(?:revert|undo)(?:ing)?(?:\W*$| (?:procedure|plan|steps|(?:the )?(?:change|upgrade|update)))|recovery(?:\W*$| procedure)|recover(?:ing)? from (?:a )?fail)/,
  troubleshooting:
    '^emergency procedure*, ^troubleshoot*, ^disaster recovery, ^contingency, ^abort, ^known issues, ^common issues, ^common problems, ^faq',
  symptom:
    /^(?!(?:check|verify|confirm|ensure|avoid|prevent|clean|delete|remove|replace|wait)\w*\b)(?:\S+ ){0,3}(?:(?:is |gets )?(?:stuck|blocked)(?=\W*$| ?[:(]| (?:on|by|in|at|during|after)\b)|hangs|fails|(?:does not|doesn['’]t|won['’]t) (?:come|return|rejoin|boot|start|drain))\b/,
  emergency: /^emergency\b(?! procedure| roll)|\(emergency(?: only)?\)$/,
  restore: /^(?:downgrad|(?:etcd|snapshot|backup) restor|restor\w+ (?:from |the |an? )*(?:etcd|snapshot|backup))/,
  lastResort: 'last resort, emergency only',
  overview: 'overview, summary, introduction, contents, workflow*, high level, best practices, purpose, background, strateg*',
  explanation: /^(?:what\b(?! to do)|why\b|how (?!to\b|do i\b)|expected\b|under the hood|timeline|side effects)/,
  remarks:
    /\b(?:notes?|considerations|impact|principles|policy|rules|tips|caveats|gotchas|pitfalls|limitations|risks|warnings?|downtime|schedule)(?:\W*$| ?[:(—–-])/,
  background:
    /^(?:related\b|references?$|see also|further reading|resources$|best practices|lessons learned|change ?log$|(?:\w+ )?history\b)/,
  reference:
    /^(?:quick (?:commands? )?reference|cheat ?sheet|tl;? ?dr|(?:useful|common) commands|commands? (?:reference|summary)|(?:usage )?examples$)/,
  procedure: /^(?:procedure|scenario|runbook|case)(?: \w\b|:)/,
  option: /^(?:option|method|approach|alternative|variant) ([a-z]|\d+)\b/,
  otherwise: /^(?:or|alternative(?:ly)?)\b|\(alternative\b/,
  example: '^example*, ^for example, ^an example, ^e.g, ^eg, ^for instance',
} as const;

/** Other words for the roles, in the notation of `languages.ts`. */
export const synonyms = `worker: non control plane, non master, data plane; worker nodes: compute nodes; other: secondary, subsequent
  control plane nodes: CPs, controller nodes; on the other: on the rest of the; on the other nodes: on the rest, on the others`;
