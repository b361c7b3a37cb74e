import { anyOf, EFFECT, type Unsimulated } from '../../../input/read/balancers/unsimulated.js';
import { amount, type Entry, entry } from './config.js';
import { syncGroupOf, trackedScripts } from './scripts.js';

const MOVES = 'it changes when the virtual IP moves';
const NUMERIC = /^(?:priority|advert_int|interval|fall|weight|delay_loop|connect_timeout|retry|nb_get_retry|delay_before_retry)$/;
const CHECK_TIMING = ['delay_loop', 'connect_timeout', 'retry', 'nb_get_retry', 'delay_before_retry'];

const found = ({ words, place }: Entry, effect: string): Unsimulated => ({ setting: words[0] ?? 'a template line', effect, place });

const CHECK = 'alpha connect_timeout delay_before_retry delay_loop log_all_failures nb_get_retry retry warmup';
const NOTIFY = 'notify notify_* smtp_alert';

/**
 * The keywords of each block that are simulated, reported by value, or irrelevant to maintenance (keepalived.conf(5), 2.2.7, and older
 * spellings).
 */
const KEYWORDS = {
  global: anyOf(`notification_email* smtp_* no_email_faults no_checker_emails router_id *process_name process_names script_user
    enable_script_security enable_snmp* enable_traps enable_dbus snmp_socket dbus_service_name *notify_fifo* vrrp_garp_* vrrp_gna_interval
    vrrp_min_garp vrrp_mcast_group* vrrp_version vrrp_strict vrrp_skip_check_adv_addr vrrp_check_unicast_src vrrp_iptables vrrp_ipsets
    nftables* *_priority *_no_swap *_cpu_affinity *_rlimit_rttime *_bufs* default_interface dynamic_interfaces lvs_sync_daemon lvs_flush*
    vrrp_lower_prio_no_advert vrrp_higher_prio_send_advert checker_log_all_failures log_unknown_vrids umask vmac_*`),
  instance: anyOf(`${NOTIFY} state priority advert_int down_timer_adverts nopreempt preempt preempt_delay track_script virtual_ipaddress
    virtual_ipaddress_excluded virtual_router_id virtual_routes virtual_rules unicast_peer unicast_src_ip unicast_ttl mcast_src_ip mcast_dst_ip
    interface vrf use_vmac* vmac_xmit_base use_ipvlan native_ipv6 dont_track_primary track_interface track_src_ip version check_unicast_src
    unicast_fault_no_peer old_unicast_checksum garp_* lower_prio_no_advert higher_prio_send_advert authentication promote_secondaries accept
    skip_check_adv_addr strict_mode debug kernel_rx_buf_size linkbeat_use_polling`),
  group: anyOf(`${NOTIFY} group track_script track_interface global_tracking sync_group_tracking_weight`),
  script: anyOf('script interval timeout weight rise fall user init_fail'),
  server:
    anyOf(`${CHECK} ${NOTIFY} real_server sorry_server* weight lvs_sched lvs_method lb_algo lb_kind nat_mask ops persistence_* protocol
    ha_suspend virtualhost snmp_name omega quorum quorum_up quorum_down hysteresis ip_family uthreshold lthreshold`),
  checker: anyOf(`${CHECK} connect_ip connect_port bindto bind_if bind_port fwmark http_protocol fast_recovery url virtualhost enable_sni
    misc_path user`),
} as const;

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
