namespace GitOpsKafka.Clients.Leases;

/// <summary>Configures how the replicas of a process coordinate through Kubernetes Leases.</summary>
public sealed class LeaderElectionOptions
{
    public const string Section = "LeaderElection";

    /// <summary>
    /// Whether the replicas coordinate through Leases. This is required for more than one reconciler, and needs
    /// permission to get, list, watch, create and patch Leases. If you cannot grant that, run one reconciler and
    /// disable this in all processes. Each worker then acts on all resources until it has joined the consumer group.
    /// </summary>
    /// <value>Default false. The Helm chart and the Kustomize installation enable it.</value>
    public bool Enabled { get; set; }

    /// <summary>The namespace of the Leases.</summary>
    /// <value>By default, the namespace of the pod or of the kubeconfig context.</value>
    public string? Namespace { get; set; }

    /// <summary>
    /// The name of this replica in the Leases, which no other running replica may have. A process that restarts with
    /// the same name takes over its Leases without waiting for them to expire.
    /// </summary>
    /// <value>By default, the host name and a random suffix.</value>
    public string? Identity { get; set; }

    /// <summary>
    /// How long the other replicas wait after the last renewal of a Lease before they take it over. The holder stops
    /// working if it cannot renew the Lease for two thirds of this time. Raise it if the API server is often slow.
    /// </summary>
    /// <value>Default 15 s.</value>
    [DurationRange("3s", "10m")]
    public TimeSpan LeaseDuration { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>How long the holder may work after it has sent a successful renewal.</summary>
    internal TimeSpan RenewDeadline => LeaseDuration * 2 / 3;

    /// <summary>The time between two attempts to acquire or renew a Lease.</summary>
    internal TimeSpan RetryPeriod => RenewDeadline / 5;

    /// <summary>The timeout of one attempt, which leaves time for a second attempt before the deadline.</summary>
    internal TimeSpan AttemptTimeout => RetryPeriod * 2;
}

[OptionsValidator]
internal sealed partial class LeaderElectionOptionsValidator : IValidateOptions<LeaderElectionOptions>;
