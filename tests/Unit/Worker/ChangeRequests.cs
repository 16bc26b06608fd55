using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Worker;

/// <summary>Creates the change requests that a commit sends to a worker.</summary>
internal static class ChangeRequests
{
    /// <summary>Creates the request for a resource.</summary>
    /// <param name="id">The change id, or null to derive it from the hash of the desired resource.</param>
    public static PlatformEvent.ChangeRequested Of(
        DesiredResource desired,
        string? id = null,
        ChangeOperation operation = ChangeOperation.Update
    ) =>
        new(
            id ?? $"change-{desired.Hash[..8]}",
            "plan-1",
            operation,
            desired.Key,
            CauseData.Of(new Cause.FromCommit(World.Commit)),
            [],
            [],
            desired.Manifest.Json
        );
}
