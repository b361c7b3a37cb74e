import { anyOf } from '../../../read/balancers/unsimulated.js';

const METADATA = `appservice class creationtime description fullpath generation kind label lastmodifiedtime metadata name partition remark
  selflink subpath *reference`;

/**
 * Properties that are simulated or irrelevant to maintenance (metadata, address translation, QoS, TLS, throughput), in lower case and
 * without hyphens. Any other property is reported unless it is off.
 */
export const RECOGNIZED = {
  virtual: anyOf(`${METADATA} addressstatus adminstate allowvlans autolasthop clienttls cmpenabled destination disabled enable enabled
    fallbackpersistence* gtmscore ipprotocol irules lasthop layer4 mask persist persistencemethods policies policyendpoint pool profiles
    profilehttp profilel4 profiletcp profileudp ratelimitmode ratelimit*mask redirect80 rejectvlans rules securitylogprofiles serversslusesni servertls
    shareaddresses snat source sourceaddresstranslation sourceport syncookiestatus translate* virtualaddresses virtualport virtualtype vlans* vsindex`),
  pool: anyOf(`${METADATA} allownat* allowsnat* ignorepersistedweight iptosto* linkqosto* loadbalancingmode members minactivemembers
    minimummembersactive minimummonitors minupmembers minupmembersaction monitor monitors queue* reselecttries servicedownaction slowramptime`),
  member:
    anyOf(`${METADATA} address addressdiscovery addressfamily adminstate autopopulate bigip down dynamicratio enable ephemeral fqdn hostname
    inheritprofile logging minimummonitors monitor monitors ratio routedomain serveraddresses servers serviceport session sharenodes state userdown`),
  monitor:
    anyOf(`${METADATA} adaptive* cert cipherlist ciphers clientcertificate clienttls compatibility debug defaultsfrom dscp interval ipdscp
    key monitortype passphrase password receive recv send sslprofile timeout timeuntilup username`),
  profile: anyOf(`${METADATA} defaultsfrom idletimeout keepaliveinterval maxretrans resetontimeout abc ackonpush auto* *buffer* closewait*
    cmetrics* congestion* delayedacks delaywindowcontrol dsack earlyretransmit ecn enhancedlossrecovery fastopen* finwait* *syncookie* initcwnd
    initrwnd ipdfmode iptos* ipttl* limitedtransmit linkqos* maxsegmentsize mptcp* mssoverride nagle pktloss* proxymss proxyoptions pushflag
    pva* ratepace* receivewindowsize rexmtthresh selective* slowstart taillossprobe timestamps timewait* zerowindowtimeout looseclose
    tcpclosetimeout tcptimestampmode tcpwscalemode`),
} as const;
