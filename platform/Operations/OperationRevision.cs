using System.ComponentModel;

namespace GitOpsKafka.Platform.Operations;

/// <summary>
/// The parts of a request that an edit or a rename can replace. The spec of a record has the first revision, and its
/// status has the latest one. Immutable.
/// </summary>
public record OperationRevision
{
    [Description("What the operation does.")]
    public string Description { get; init; } = "";

    [Description("A hash of the parameters of the request.")]
    public string Hash { get; init; } = "";

    [Description("The resource that has the request, as Kind/namespace/name.")]
    public string Resource { get; init; } = "";

    [Description("The resource of the server, as Kind/namespace/name.")]
    public string Parent { get; init; } = "";

    [Description("The origin of the request: commit, kubectl, drift or automatic.")]
    public string Cause { get; init; } = "";

    [Description("The SHA of the last commit that edited the manifest before the request was applied, if it is known.")]
    public string? Commit { get; init; }

    [Description("The author of that commit, the field managers of a manual request, or why it is automatic.")]
    public string? RequestedBy { get; init; }

    /// <summary>Returns a copy without the other fields of a spec.</summary>
    public OperationRevision ToRevision() => new(this);
}
