using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Core.Kinds.ExternalServices;

/// <summary>Selects the undeclared changes of an external service that are reported. Immutable.</summary>
public sealed record ServiceUndeclaredChanges
{
    [DefaultValue(UndeclaredChangePolicy.Report)]
    [Description("Either Report, which publishes each change once as drift, or Ignore.")]
    public UndeclaredChangePolicy Policy { get; init; }

    [MaxLength(256)]
    [Description("Subjects or connectors whose changes are not reported. An asterisk (*) matches any text.")]
    public IReadOnlyList<string>? IgnoreNames { get; init; }
}
