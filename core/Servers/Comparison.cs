namespace GitOpsKafka.Core.Servers;

/// <summary>How an object on a server differs from its manifest. Immutable.</summary>
/// <param name="Effects">The writes that remove the differences.</param>
/// <param name="Deltas">The differences that count as drift once the manifest is applied.</param>
internal sealed record Comparison(ImmutableArray<Effect> Effects, ImmutableArray<FieldDelta> Deltas)
{
    public static Comparison Empty { get; } = new([], []);

    /// <summary>The result for a server that was not observed.</summary>
    public static Comparison Unknown { get; } = Empty with { IsObserved = false, Occurrences = [] };

    public bool IsObserved { get; private init; } = true;

    /// <summary>Why the resource must not be reconciled in either mode, or null.</summary>
    public BlockReason? Exclusion { get; init; }

    /// <summary>Why the writes are not allowed in the mode Manage, or null.</summary>
    public BlockReason? Block { get; init; }

    /// <summary>The rejection of the request for the current state, or null if the state is known.</summary>
    public BlockReason? Unreadable { get; init; }

    /// <summary>
    /// A reason of Stalled that describes the state on the server, such as a missing topic, and not a rejected change.
    /// </summary>
    public string? AccurateStall { get; init; }

    /// <summary>Whether the status needs a change, because only a worker can settle it.</summary>
    public bool IsStatusOutdated { get; init; }

    /// <summary>Whether someone else has changed what the status reports, which counts in the mode Observe.</summary>
    public bool IsObservationOutdated { get; init; }

    /// <summary>Identifies the request that the writes fulfill, such as a rotation or a restart; or null.</summary>
    public string? Rotation { get; init; }

    /// <summary>Replaces the values that tell a repeated change on a managed server from the first one.</summary>
    public ImmutableArray<string>? Occurrences { get; init; }

    public static BlockReason? ReasonOf(IRequestFailure? failure) =>
        failure is null ? null : new BlockReason(ExternalReasons.Of(failure), failure.Message);

    public static FieldDelta Delta(string path, object? actual, object? desired) =>
        new(path, ToJson(actual), ToJson(desired));

    private static JsonElement? ToJson(object? value) =>
        value is null ? null : JsonSerializer.SerializeToElement(value);
}
