using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Reconciler;

/// <summary>Configures what the reconciler may change, and how often it runs.</summary>
public sealed class ReconcilerOptions
{
    public const string Section = "Reconciler";

    /// <summary>
    /// Whether to delete resources that were applied from this repository and have been removed from it.
    /// </summary>
    /// <value>The default is true.</value>
    public bool Prune { get; set; } = true;

    /// <summary>
    /// The maximum number of deletions in one plan, without those of users. More deletions wait for an approval.
    /// </summary>
    /// <value>The default is 10; 0 to 10,000.</value>
    [Range(0, 10_000)]
    public int MaximumDeletes { get; set; } = 10;

    /// <summary>Whether to revert drift. If false, drift is only reported.</summary>
    /// <value>The default is true.</value>
    public bool RestoreDrift { get; set; } = true;

    /// <summary>
    /// Whether to reconcile resources that are not managed by Git, such as those applied with kubectl, and to track the
    /// GitSource resources. If a Kubernetes cluster has several reconcilers, enable this on only one of them.
    /// </summary>
    /// <value>The default is true.</value>
    public bool ReconcileUnmanaged { get; set; } = true;

    /// <summary>
    /// Whether the reconciler has no repository of its own, and tracks only GitSource resources. <c>Git:Url</c> must
    /// then be empty.
    /// </summary>
    /// <value>The default is false.</value>
    public bool GitSourcesOnly { get; set; }

    /// <summary>Whether to plan and report without requesting any change.</summary>
    /// <value>The default is false.</value>
    public bool Paused { get; set; }

    /// <summary>
    /// The time after which a request that has had no effect is repeated. Retries of failed changes do not wait for it.
    /// </summary>
    /// <value>The default is 5 minutes; 1 second to 1 day.</value>
    [DurationRange("1s", "1d")]
    public TimeSpan RequeueAfter { get; set; } = TimeSpan.FromMinutes(5);

    /// <summary>
    /// The time between two checks for drift, including the queries of Kafka, when nothing triggers one earlier.
    /// </summary>
    /// <value>The default is 30 seconds; 1 second to 1 hour.</value>
    [DurationRange("1s", "1h")]
    public TimeSpan ResyncInterval { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The Lease that the replicas of this reconciler contend for if leader election is enabled. Reconcilers that
    /// track different repositories from one namespace need different names.
    /// </summary>
    /// <value>The default is <c>gitopskafka-reconciler</c>.</value>
    [Required]
    [RegularExpression(
        "^[a-z0-9]([a-z0-9-]{0,200}[a-z0-9])?$",
        ErrorMessage = "{0} must have at most 202 lowercase letters, digits and inner dashes."
    )]
    public string LeaseName { get; set; } = "gitopskafka-reconciler";

    internal PlanPolicy Policy =>
        new()
        {
            Prune = Prune,
            MaxDeletes = MaximumDeletes,
            RestoreDrift = RestoreDrift,
            ReconcileUnmanaged = ReconcileUnmanaged,
            IsPaused = Paused,
        };
}
