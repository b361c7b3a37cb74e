/** The words that docs/markdown-and-tables.md lists. */
export interface Verb {
  readonly action: string;
  readonly words: RegExp;
  /** Matches commands that carry it out. */
  readonly command: RegExp;
}

const verb = (action: string, english: string, chinese: string, command: RegExp): Verb => ({
  action,
  words: new RegExp(String.raw`(?<![\w/-])(?:${english})(?![\w-])|${chinese}`, 'i'),
  command,
});

export const VERBS: readonly Verb[] = [
  verb('uncordon', 'un-?cordon', '恢复(?:节点的?)?调度|(?:解除|取消)(?:封锁|隔离)', /uncordon/),
  verb('cordon', 'cordon(?: off)?', '(?:禁止|停止|暂停)调度|(?:设置?|标记)为不可调度|封锁', /\bcordon|drain/),
  verb('drain', 'drain|evacuate', '排空|腾空|排水', /drain/),
  verb('evict', 'evict', '驱逐', /drain|evict|delete/),
  verb(
    'reboot',
    'reboot|power[- ]?cycle|hard[- ]reset|cold[- ]boot',
    '(?:强制|硬|断电)重启',
    /reboot|shutdown|poweroff|init 6|power (?:cycle|reset)/,
  ),
  verb('restart', 'restart|bounce', '重启|重新启动', /restart|systemctl start|reboot|shutdown|delete pod|\bmv |kill|crictl/),
  verb(
    'shutdown',
    'shut ?down|(?:power|turn|switch)[- ]?off|power down|halt',
    '关机|下电|断电|关闭',
    /shutdown|power ?off|halt|stop|init 0/,
  ),
  verb('start', 'power[- ]?(?:on|up)|turn on|start(?! by| with)|boot', '开机|上电|启动', /start|power ?on/),
  verb('stop', 'stop', '停止', /stop|\bmv |kill|scale|shutdown|cordon|power ?off|halt|deallocate/),
  verb(
    'patch',
    'patch|(?:apply|install) (?:the |all )?(?:(?:os|security|kernel|package) ){0,2}(?:patches|updates)|(?:update|upgrade) (?:the |all )?(?:(?:os |system )?packages|os|kernel)',
    '(?:打|安装)(?:系统|安全)?补丁|(?:升级|更新)(?:内核|操作系统)|内核(?:升级|更新)',
    /\w/,
  ),
  verb(
    'upgrade',
    'upgrade|update(?= (?:the |each |all )?(?:\\w+ )?(?:control[- ]plane|node ?(?:group|pool)s?|worker nodes)\\b(?! \\w*(?:config|version|image|ip|label)))',
    '升级',
    /upgrade|install|update|apply|curl/,
  ),
  verb('backup', 'back ?up|(?:take an? )?snapshot|(?:take|create|save)(?= (?:an? )?etcd (?:snapshot|backup))', '备份', /snapshot|backup/),
  verb('wait', 'wait|pause|sleep|observe|monitor|soak', '等待|观察', /\b(?:wait|sleep|until|while)\b/),
  verb('check', 'verify|check|confirm|ensure|make sure|validate', '检查|确认|验证|查看', /\b(?:wait|until)\b/),
  verb('notify', 'notify|announce|inform|record', '通知|通报|记录', /./),
  verb(
    'other',
    'delete|remove|replace|terminate|destroy|kill|reset|reimage|rebuild|reinstall|decommission|unplug|disconnect|fail ?over|scale|resize|recycle|take|bring|shut|power|turn',
    '删除|移除|替换|下线|销毁|重置|重装|切换|缩容|摘除',
    /^(?!.*\bget\b).*\w/m,
  ),
];

export const COMPONENT =
  /\b(?:kubelet|containerd|container runtime|docker|cri-o|k3s(?:-agent)?|rke2-(?:server|agent)|haproxy|keepalived|etcd|kube-proxy|(?:kube-)?(?:api[- ]?server|scheduler|controller-manager))\b/gi;
export const ABRUPT = /power[- ]?cycle|hard[- ]re(?:set|boot)|cold[- ]boot|强制|硬重启|断电/i;
export const FILLER =
  /\b(?:the|an?|this|that|it|them|its|on|of|from|for|to|and|then|now|first|next|finally|please|again|also|safely|graceful(?:ly)?|cleanly|manually|etc|just|simply|fully|completely|physical|virtual|underlying|drained|cordoned|whole|entire|guest|ec2|box|target|affected|selected|all|both|service|version|pods?|workloads?|os|system|(?:node|host|server|machine|vm|instance|droplet|worker|master|(?:raspberry )?pi)s?|control[- ]plane)\b|操作系统|服务器|主机|节点|机器|系统|服务|版本|数据|执行|进行|操作|然后|最后|首先|所有|[在对将把上的和及与至到该先再请]|[^\p{L}\p{N}]/giu;
export const isFiller = (text: string): boolean => text.replaceAll(FILLER, '') === '';

/** A disruption in any grammatical form. */
export const DISRUPTION =
  /\b(?:reboot|restart|drain|evict|halt|shut(?:ting)? ?down|power(?:ed|ing)?[- ]?(?:off|down|cycl))|重启|关机|下电|断电|排空|驱逐/i;
/** Steps that are given as an unmarked command, or by reference to others. */
export const INDIRECT_STEP =
  /\b(?:run|execute|use) (?:sudo |kubectl (?:delete|drain|cordon|scale|taint|rollout) \S+ |kubeadm (?:reset|upgrade (?:apply|node)) |systemctl )|^same as\b|\bthe same (?:steps|procedure|process)\b|^(?:continue|proceed) (?:with|to) (?:the (?:next|other|remaining) (?:node|worker|master|control)|[a-z-]+\d)|同样的?(?:操作|步骤|方法)|同理/i;
/** A comment in a code block that stands for the same commands on more nodes. */
export const MORE_NODES =
  /\b(?:the same (?:way|for|on)|likewise|and so on|continue (?:for|with) (?:each|the (?:other|remaining|next)))\b|同理|以此类推/i;
export const INFRASTRUCTURE =
  /\b(?:(?:node|host|server|machine|vm|instance|worker|master|pod|member|balancer|deployment)s?|cluster|control[- ]plane|(?<=reinstall the )os|kubelet|containerd|docker|etcd(?! section)|haproxy|keepalived|(?:it|them) (?:down|off))\b|节点|主机|服务器|集群|负载均衡/i;
export const PROHIBITION =
  /\b(?:never|(?:do|must|should) not|(?:don|mustn|shouldn)['’]t|(?<!to )avoid|no need to|instead of)\b(?! forget)|禁止(?!调度)|严禁|[切请]勿|不[要得能]|不可(?!调度)|无需|不需要/i;
export const ON_FAILURE =
  /^\W*(?:if|in case|should|when)\b(?![^,]{0,120}\b(?:no|nothing|without|(?:not|doesn['’]t|didn['’]t) (?:fail|hang|block|time)s?)\b)[^,]{0,120}\b(?:fail|error|wrong|stuck|hang|block|problem|not come|times? out|prevents|(?:stays|remains|still) not ?ready|(?:does not|doesn['’]t|won['’]t|cannot|can['’]t) (?:come|return|rejoin|recover|finish|complete|become|be evicted))|^\W*(?:to (?:roll ?back|undo|revert)|on failure)|^(?:如|若)(?!.{0,10}[无没未]).{0,30}(?:失败|异常|故障)/i;
const ROLLBACK =
  /^(?:(?:emergency|appendix\W*\w?|how to|failure)\W+)?(?:roll(?:ing)?[- ]?back|back[- ]?out|(?:revert|undo)(?:ing)?(?:\W*$| (?:procedure|plan|steps|(?:the )?(?:change|upgrade|update)))|(?:emergency|recovery) procedures|troubleshoot|disaster recovery|unplanned (?:\w+ )?(?:failure|outage|loss)|contingency|abort|recovery\W*$|recover(?:ing)? from (?:a )?fail|(?:known|common) (?:issues|problems)|what not to|don['’]ts|faq)|^(?:变更|紧急)?(?:回滚|回退|应急|故障处理|常见问题)/i;

export const withoutNumber = (text: string): string =>
  text.replace(
    /^[^\p{L}\d]*(?:(?:step|phase|步骤) ?\d[\d.]*|\d[\d.]*(?=[\s)、]|\p{Script=Han})|[一二三四五六七八九十]+、)?[^\p{L}\d]*/iu,
    '',
  );
export const isRollback = (title: string): boolean => ROLLBACK.test(withoutNumber(title)) || ON_FAILURE.test(withoutNumber(title));

const HEALTHY = /\b(?:ready|readyz|healthy?|running|back|up|online|returns?|rejoin(?:s|ed)?|quorum|ok)\b|就绪|健康|正常|恢复/i;
const SUBJECTS = [
  [/etcd/i, 'etcd-healthy'],
  [/api[- ]?server|readyz/i, 'apiserver-ready'],
  [/\b(?:balancer|lb|pool member)\b|负载均衡/i, 'lb-member-up'],
  [/\b(?:pods?|workloads?)\b/i, 'pods-ready'],
  [/\b(?:ssh|ping)\b/i, 'host-up'],
] as const;

/** The gates that a condition states. Node names must be replaced or removed first. */
export function gatesIn(text: string): string[] {
  const gates = text
    .replace(/\bbefore\b.*|之?后(?:[，再].*|$)/i, '')
    .split(/[,;，；、\n且]|\band\b/i)
    .flatMap((part) => {
      if (/\bnot ?ready\b/i.test(part)) return /\bno\b|没有|无/i.test(part) ? [] : 'node-not-ready';
      if (!HEALTHY.test(part) || /\b(?:not|no)\b|[不未]/i.test(part)) return [];
      const subject = SUBJECTS.find(([pattern]) => pattern.test(part));
      if (subject) return subject[1];
      const other = part
        .replaceAll(new RegExp(HEALTHY, 'gi'), '')
        .replaceAll(/\b(?:until|till|is|are|be|has|in|as|status|state|(?:be)?comes?|shows?|reports?)\b|状态|[变为已]/gi, '');
      if (!isFiller(other)) return [];
      return /ready|healthy|rejoin|就绪|正常|健康/i.test(part) ? 'node-ready' : 'host-up';
    });
  return [...new Set(gates)].filter((gate) => gate !== 'host-up' || !gates.includes('node-ready'));
}
