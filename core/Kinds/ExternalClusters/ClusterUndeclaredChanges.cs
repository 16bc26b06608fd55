using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.ExternalClusters;

/// <summary>Selects the undeclared changes of an external cluster that are reported. Immutable.</summary>
public sealed record ClusterUndeclaredChanges
{
    [DefaultValue(UndeclaredChangePolicy.Report)]
    [Description(
        "Either Report, which publishes each change once as drift, or Ignore. If several resources refer to one "
            + "cluster, set Ignore on all but one to avoid duplicate reports."
    )]
    public UndeclaredChangePolicy Policy { get; init; }

    [MaxLength(256)]
    [Description(
        "Topics whose changes are not reported. An asterisk (*) matches any text. Kafka's internal topics, "
            + "replication throttles, and the topics that a drill, restore, mirror or KafkaConnect creates need no "
            + "entry."
    )]
    public IReadOnlyList<string>? IgnoreTopics { get; init; }

    [MaxLength(256)]
    [Description(
        "Users whose ACLs, passwords and quotas are not reported, without \"User:\". An asterisk (*) matches any text."
    )]
    public IReadOnlyList<string>? IgnoreUsers { get; init; }
}
