namespace GitOpsKafka.Tests.Support.Rules;

/// <summary>
/// Lists violating and valid examples for every rule. The integration tests run the same cases against real API
/// servers.
/// </summary>
internal static class RuleCases
{
    public static RuleCase[] All { get; } =
    [
        .. GeneralCases.All,
        .. SourceCases.All,
        .. ClusterCases.All,
        .. ExplicitChoiceCases.All,
        .. VersionCases.All,
        .. ListenerCases.All,
        .. TrustCases.All,
        .. ProductionSecurityCases.All,
        .. BrokerAccessCases.All,
        .. OAuthListenerCases.All,
        .. RackCases.All,
        .. PoolCases.All,
        .. AutomationCases.All,
        .. TemplateCases.All,
        .. JavaProcessCases.All,
        .. PluginCases.All,
        .. CustomListenerCases.All,
        .. ClientQuotaCases.All,
        .. ZooKeeperCases.All,
        .. TopicCases.All,
        .. InheritedRetentionCases.All,
        .. UserCases.All,
        .. RotationCases.All,
        .. ExternalClusterCases.All,
        .. ExternalServiceCases.All,
        .. CommonRuleCases.All,
        .. TenantCases.All,
        .. PolicyCases.All,
        .. GroupCases.All,
        .. SchemaRegistryCases.All,
        .. ConnectCases.All,
        .. ConnectorCases.All,
        .. ConnectStateTopicCases.All,
        .. OffsetRequestCases.All,
        .. MirrorCases.All,
        .. RestProxyCases.All,
        .. HttpOptionCases.All,
        .. PodSettingCases.All,
        .. KarapaceConfigCases.All,
        .. AccessCases.All,
        .. StartupCases.All,
        .. BackupCases.All,
        .. MonitoringCases.All,
    ];
}
