import { anyOf } from '../unsimulated.js';

const CHECK = 'alpha connect_timeout delay_before_retry delay_loop log_all_failures nb_get_retry retry warmup';
const NOTIFY = 'notify notify_* smtp_alert';

/**
 * The keywords of each block that are simulated, reported by value, or irrelevant to maintenance (keepalived.conf(5), 2.2.7, and older
 * spellings).
 */
export const KEYWORDS = {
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
