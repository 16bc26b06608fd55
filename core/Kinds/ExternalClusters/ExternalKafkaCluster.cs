using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Connections;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Policies;
using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Core.Kinds.ExternalClusters;

/// <summary>A Kafka cluster that GitOpsKafka does not run. Immutable.</summary>
[Description(
    "A Kafka cluster that GitOpsKafka does not run, such as a managed service. "
        + "Deleting the resource never changes the cluster."
)]
public sealed record ExternalKafkaCluster : Resource, IClusterWithQuotas, IServerResource, IExternalServer
{
    public const string KindName = "ExternalKafkaCluster";

    [Required]
    public ExternalKafkaClusterSpec Spec { get; init; } = new();

    public ExternalKafkaClusterStatus? Status { get; init; }

    ServerIdentity IServerResource.Identity =>
        new(this.PinnedId(), Spec.Connection.BootstrapServers)
        {
            IsExternal = true,
            IsIdPending = this.PinnedId() is null,
            IsUnreached = Status is not null && !WasReached,
            IsReadOnly = Spec.Mode == ManagementMode.Observe,
        };

    IReadOnlyList<ClientQuota>? IClusterWithQuotas.Quotas => Spec.Quotas;

    MonitoringSpec? IMonitoredCluster.Monitoring => Spec.Monitoring;

    string? IMonitoredCluster.ClusterId => Status?.ClusterId;

    SlaStatus? IMonitoredCluster.Sla => Status?.Sla;

    bool IMonitoredCluster.AllowsCanary => Spec.Mode == ManagementMode.Manage && WasReached;

    /// <summary>Whether the cluster with the pinned ID has responded at least once.</summary>
    private bool WasReached => Status?.ClusterId is { } reported && reported == this.PinnedId();

    /// <summary>A plan needs the pinned ID and the principals, which only a current status has.</summary>
    ExternalPolicy IExternalServer.CreatePolicy()
    {
        var isReady =
            Status is { ClusterId: not null }
            && Status.ObservedGeneration == Metadata.Generation
            && Status.Conditions.Any(condition =>
                condition is { Type: "Ready" } and ({ Status: "True" } or { Reason: ExternalReasons.QuotasNotSet })
            );
        return new ExternalPolicy(Spec.Mode, Spec.AllowDeletion)
        {
            Precondition = isReady ? null : "be Ready",
            Provider = Spec.Provider,
            CheckedGeneration = Status?.ObservedGeneration,
            ExplainForeignName = (type, name) =>
                type is null ? ExplainGroup(name)
                : type == DestructibleType.Topic ? ExplainTopic(name)
                : ExplainUser(name),
            IsIndispensable = (type, name) => type == DestructibleType.Credential && this.IsOwnUser(name),
        };

        string? ExplainTopic(string name) =>
            Spec.Ownership?.HasTopic(name) == false
                ? $"topic {Print.Value(name)} matches no prefix in spec.ownership.topicPrefixes"
                : null;

        // A group is the only object of a cluster that a resource cannot destroy.
        string? ExplainGroup(string id) =>
            Spec.Ownership?.HasGroup(id) == false
                ? $"group {Print.Value(id)} matches no prefix in spec.ownership.groupPrefixes"
                : null;

        string? ExplainUser(string name) =>
            Spec.Ownership?.HasUser(name) == false
                ? $"user {Print.Value(name)} matches no prefix in spec.ownership.userPrefixes"
                : null;
    }

    /// <summary>Returns true also during an outage, so that the metrics show the failed polls.</summary>
    bool IMonitoredCluster.HasReadyBroker(ObservedState observed) => WasReached;

    CanaryTarget IMonitoredCluster.ToCanaryTarget(KubeObject live, ObservedState observed) =>
        new(Status?.Brokers ?? 0, MinInSyncReplicas: 1)
        {
            HasStarted = WasReached,
            HasReadyBroker = ExternalReasons.IsUsable(live),
            IsSuspended = Suspension.IsAnnotated(live),
            ExternalClusterId = this.PinnedId() ?? "",
        };
}

public sealed record ExternalKafkaClusterSpec
{
    [Required, Description("How GitOpsKafka connects. The Secrets must be in the namespace of this resource.")]
    public KafkaConnectionSpec Connection { get; init; } = new();

    [MinLength(1), MaxLength(249)]
    [Description(
        "The ID that the cluster must have. Defaults to the ID that it reported at the first connection. "
            + "GitOpsKafka does not use a cluster with another ID."
    )]
    public string? ClusterId { get; init; }

    [JsonPropertyName("mode")]
    [Description(
        "Required. Either Manage, which applies the manifests, or Observe, which reports drift and writes nothing. After a "
            + "switch to Manage, a topic whose first change waits or fails has the condition Adopted with the status "
            + "False."
    )]
    public ManagementMode? DeclaredMode { get; init; }

    /// <inheritdoc cref="ExternalModeRule.Omitted"/>
    [JsonIgnore]
    public ManagementMode Mode
    {
        get => DeclaredMode ?? ExternalModeRule.Omitted;
        init => DeclaredMode = value;
    }

    [DefaultValue(KafkaProvider.Generic)]
    [Description(
        "The service that runs the cluster. GitOpsKafka blocks the changes that it is known to reject. A "
            + "manifest can always declare a value that the topic already has. Generic and Redpanda block nothing in "
            + "advance."
    )]
    public KafkaProvider Provider { get; init; }

    [Description("Limits the topics and users that resources can manage. If omitted, they can manage any name.")]
    public OwnedNames? Ownership { get; init; }

    [Description(
        "Configures the reports about topics, settings, ACLs, passwords and quotas that no resource declares. By "
            + "default, each change within spec.ownership is reported once. It is never reverted. A topic is reported "
            + "as new when GitOpsKafka may first describe it. A setting that is added between the creation of a "
            + "declared topic and the next scan is not reported."
    )]
    public ClusterUndeclaredChanges? UndeclaredChanges { get; init; }

    [DefaultValue(false)]
    [Description(
        "If true, deleting a KafkaTopic or KafkaUser can delete the topic or user in Kafka. If false, only the "
            + "resource is deleted. For a user, GitOpsKafka deletes the ACLs, the declared quotas and the managed "
            + "password. It keeps its own principal, and each topic or user that was only observed or has been blocked "
            + "since its creation."
    )]
    public bool AllowDeletion { get; init; }

    [MinLength(2), MaxLength(32), Duration]
    [Description(
        "How long a topic, subject or connector is kept after its removal from Git is approved, such as 24h. "
            + "A revert in that time cancels the deletion. If omitted, there is no delay."
    )]
    public string? DeletionDelay { get; init; }

    [Description(ThrowawayClusters.Description)]
    public bool? AllowDataLoss { get; init; }

    [
        MaxLength(KafkaPrincipal.MaxLength),
        RegularExpression(KafkaPrincipal.Pattern, ErrorMessage = KafkaPrincipal.PatternHint)
    ]
    [Description(
        "The principal that the brokers assign to GitOpsKafka, whose permissions it never removes. Set it if "
            + "status.principals does not list that principal. That is the case with a custom principal builder, "
            + "another token claim, mapping rules that do not yield the common name, or a listener that does not "
            + "request the certificate."
    )]
    public string? Principal { get; init; }

    [Description(
        "Whether to block an ACL on a resource on which GitOpsKafka has no ACL of its own. With "
            + "allow.everyone.if.no.acl.found=true, such an ACL would end its access. Defaults to true for AmazonMSK "
            + "and for brokers that set that property. Set it to false if the property is false or GitOpsKafka is a "
            + "super user."
    )]
    public bool? LockoutCheck { get; init; }

    [Description("Configures the canary, service level objectives and consumer lag. The canary needs the mode Manage.")]
    public MonitoringSpec? Monitoring { get; init; }

    [MaxLength(ClientQuota.MaxCount), Description(ClientQuota.ListDescription)]
    public IReadOnlyList<ClientQuota>? Quotas { get; init; }

    [MaxLength(Tenant.MaxCount), Description(Tenant.ListDescription)]
    public IReadOnlyList<Tenant>? Tenants { get; init; }

    [MaxLength(Policy.MaxCount), Description(Policy.ListDescription)]
    public IReadOnlyList<ClusterPolicy>? Policies { get; init; }
}

public sealed record ExternalKafkaClusterStatus : ResourceStatus
{
    [Description("The pinned ID of the cluster.")]
    public string? ClusterId { get; init; }

    [Description("Number of brokers at the last successful connection.")]
    public int? Brokers { get; init; }

    [Description(
        "The principals that GitOpsKafka may have on the cluster, as derived from its credentials. They are the "
            + "SASL user name, the OAuth client ID and the token's sub claim, or the subject and the first common name "
            + "of the certificate."
    )]
    public IReadOnlyList<string>? Principals { get; init; }

    [Description(ManagedQuotas.FieldDescription)]
    public IReadOnlyList<ManagedQuota>? Quotas { get; init; }

    [Description("The default of spec.lockoutCheck for this cluster.")]
    public bool? LockoutCheck { get; init; }

    [Description(
        "Service levels that the canary measured. Updated every 5 minutes, and when the condition SlaHealthy changes."
    )]
    public SlaStatus? Sla { get; init; }
}
