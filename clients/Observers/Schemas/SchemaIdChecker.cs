using System.Runtime.ExceptionServices;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Clients.Observers.Schemas;

/// <summary>
/// Checks once whether a registry has lost recorded schema IDs. A registry assigns IDs in ascending order, so one
/// request for the highest recorded ID shows that it cannot assign any of them again. A missing ID is not a loss if
/// the registry's counter has passed it, because someone has then only deleted the schema. Not thread-safe.
/// </summary>
internal sealed class SchemaIdChecker(ISchemaRegistry registry, RecordedIds recorded)
{
    /// <summary>Limits the requests for a registry that has lost many IDs.</summary>
    private const int MaxProbes = 10;

    /// <summary>The number of IDs that are tried above a missing one. Apicurio Registry skips IDs.</summary>
    private const int MaxGap = 3;

    private readonly List<RecordedId> _missing = [];
    private ServerApiException? _rejection;

    /// <summary>The registry has assigned all IDs up to this one.</summary>
    private int _counter;

    private bool _hasResponded;

    /// <summary>
    /// If set, it collects the error responses by subject, and the check continues with the other subjects. A check
    /// that permits a registration must not set it.
    /// </summary>
    public Dictionary<string, ServerApiException>? Failures { get; init; }

    /// <summary>Checks the IDs of a registry for a plan.</summary>
    /// <returns>Null if the registry rejects the requests. A worker reports that before it registers.</returns>
    public static async Task<SchemaIdCheck?> TryCheckAsync(
        IKafkaAdminProvider kafka,
        ResourceKey server,
        ObservedState live,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await CheckContextsAsync(kafka.ForRegistry(server), RecordedIds.Of(server, live), cancellationToken);
        }
        catch (ServerApiException rejection) when (rejection.IsRejection)
        {
            return null;
        }
    }

    /// <summary>Checks each context of a registry, up to the first one that has a loss.</summary>
    internal static async Task<SchemaIdCheck> CheckContextsAsync(
        ISchemaRegistry registry,
        RecordedIds recorded,
        CancellationToken cancellationToken
    )
    {
        var check = new SchemaIdCheck(recorded.Acceptance, [], null);
        foreach (var context in recorded.Contexts)
        {
            var checker = new SchemaIdChecker(registry, recorded.InContext(context));
            check = await checker.CheckAsync([], 0, cancellationToken);
            if (check.Loss is not null)
                break;
        }

        return check;
    }

    /// <summary>Compares the recorded IDs, which must all belong to one context.</summary>
    /// <param name="audited">The Schemas of which every ID is checked.</param>
    /// <param name="existingId">An ID that the registry has just reported, or 0.</param>
    /// <exception cref="ServerApiException">The registry did not respond, or rejected every request.</exception>
    public async Task<SchemaIdCheck> CheckAsync(
        IEnumerable<Schema> audited,
        int existingId,
        CancellationToken cancellationToken
    )
    {
        // The highest IDs come last. Otherwise a loss during the check would look like the deletion of lower IDs.
        foreach (var id in recorded.ReassignedIds().Take(MaxProbes).Concat(audited.SelectMany(recorded.IdsOf)))
        {
            if (await TryProbeAsync(id, cancellationToken) == IdState.Reassigned)
                return Reassigned(id);
        }

        _counter = 0;
        var highestIds = recorded.HighestIds();
        var intactUpTo = 0;
        ServerApiException? failure = null;
        foreach (var id in highestIds.Take(MaxProbes).Concat(highestIds.Skip(MaxProbes).TakeLast(1)))
        {
            var state = await TryProbeAsync(id, cancellationToken);
            if (state == IdState.Unknown)
                failure ??= Failures?.GetValueOrDefault(id.Schema.SubjectName);
            if (state == IdState.Reassigned)
                return Reassigned(id);
            if (state == IdState.Intact)
            {
                intactUpTo = id.Id;
                break;
            }
        }

        // An ID that could not be read leaves open whether a missing one was lost or deleted.
        if (failure is not null && (intactUpTo == 0 || _missing.Exists(id => id.Id > intactUpTo)))
            ExceptionDispatchInfo.Throw(failure);

        if (_missing.MaxBy(id => id.Id) is not { } missing)
        {
            if (intactUpTo == 0 && _rejection is not null)
                ExceptionDispatchInfo.Throw(_rejection);
            return Result(null);
        }

        // If several Schemas have lost their IDs and none has kept one, this is another registry, whatever its counter.
        var mayBeDeletion = intactUpTo > 0 || highestIds.Count <= 1;
        var isNextId = mayBeDeletion && await ProbeNeighborsAsync(missing, existingId, cancellationToken);
        if (_counter >= missing.Id)
            return Result(null);

        var status = missing.Schema.Status!;
        return Result(
            new SchemaIdLoss(missing.Id, IsReassigned: false, recorded.Acceptance)
            {
                Context = RecordedIds.ContextOf(missing.Schema),
                IntactUpTo = intactUpTo,
                RepairableSchema = isNextId && status.Id == missing.Id ? status.SchemaHash : null,
            }
        );
    }

    /// <summary>Searches for evidence that the counter has passed a missing ID.</summary>
    /// <returns>Whether the preceding ID exists. It is only queried while that evidence is missing.</returns>
    private async Task<bool> ProbeNeighborsAsync(
        RecordedId missing,
        int existingId,
        CancellationToken cancellationToken
    )
    {
        var subject = missing.Schema.SubjectName;
        _counter = Math.Max(_counter, existingId);
        for (var gap = 1; gap <= MaxGap && _counter < missing.Id; gap++)
            await ReadAsync(missing.Id + gap, subject, cancellationToken);
        return _counter < missing.Id
            && missing.Id > 1
            && (await ReadAsync(missing.Id - 1, subject, cancellationToken)).Schema is not null;
    }

    private async Task<IdState> TryProbeAsync(RecordedId id, CancellationToken cancellationToken)
    {
        try
        {
            var state = await ProbeAsync(id, cancellationToken);
            _hasResponded = true;
            return state;
        }
        catch (ServerApiException failure) when (failure.Code is not null && id.Entry.Reassigned != true)
        {
            if (Failures is null || (!_hasResponded && Failures.Count >= MaxProbes))
                throw;
            Failures[id.Schema.SubjectName] = failure;
            return IdState.Unknown;
        }
    }

    private async Task<IdState> ProbeAsync(RecordedId id, CancellationToken cancellationToken)
    {
        var (schema, isRejected) = await ReadAsync(id.Id, id.Schema.SubjectName, cancellationToken);
        if (isRejected)
            return IdState.Unknown;
        if (schema is null)
        {
            if (await IsHiddenAsync(id, cancellationToken))
            {
                _counter = Math.Max(_counter, id.Id);
                return IdState.Intact;
            }

            _missing.Add(id);
            return IdState.Missing;
        }

        return id.Entry.Fingerprint is null || id.Entry.Fingerprint == schema.Fingerprint
            ? IdState.Intact
            : IdState.Reassigned;
    }

    /// <summary>Karapace hides the IDs of soft-deleted subjects from a user who may read only some subjects.</summary>
    private async Task<bool> IsHiddenAsync(RecordedId id, CancellationToken cancellationToken)
    {
        var (subject, version) = (id.Schema.SubjectName, id.Entry.Version);
        try
        {
            return version > 0
                && await registry.FindIdIncludingDeletedAsync(subject, version, cancellationToken) == id.Id;
        }
        catch (ServerApiException rejection) when (rejection.IsRejection)
        {
            // Without this evidence, the ID counts as missing.
            return false;
        }
    }

    /// <summary>A subject that may not be read does not prevent the check of the others.</summary>
    private async Task<(StoredSchema? Schema, bool IsRejected)> ReadAsync(
        int id,
        string subject,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var schema = await registry.ReadSchemaAsync(id, subject, cancellationToken);
            if (schema is not null)
                _counter = Math.Max(_counter, Math.Max(id, schema.MaxId ?? 0));
            return (schema, false);
        }
        catch (ServerApiException rejection) when (rejection.IsRejection)
        {
            _rejection = rejection;
            return (null, true);
        }
    }

    private SchemaIdCheck Reassigned(RecordedId id) =>
        new(
            recorded.Acceptance,
            [],
            new SchemaIdLoss(id.Id, IsReassigned: true, recorded.Acceptance)
            {
                Context = RecordedIds.ContextOf(id.Schema),
            }
        );

    private SchemaIdCheck Result(SchemaIdLoss? loss) =>
        new(recorded.Acceptance, [.. _missing.Select(id => id.Id).Where(id => id <= _counter)], loss);

    private enum IdState
    {
        Unknown,
        Intact,
        Missing,
        Reassigned,
    }
}
