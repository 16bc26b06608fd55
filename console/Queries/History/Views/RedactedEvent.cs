using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.History.Index;

namespace GitOpsKafka.Queries.History.Views;

/// <summary>Formats an event without secrets, and without the parts that a viewer may not see. Pure.</summary>
internal static class RedactedEvent
{
    private static readonly string[] AttributeOrder = ["id", "type", "subject", "time"];

    public static string ToJson(EventEnvelope envelope, Viewer viewer)
    {
        // Encoding the event again also drops the fields of newer releases, which this one cannot redact.
        var bytes = EventCodec.Encode(envelope with { Data = WithoutSecrets(envelope.Data) });
        var encoded = JsonNode
            .Parse(bytes, documentOptions: new JsonDocumentOptions { MaxDepth = ChangeItems.Readable.MaxDepth })!
            .AsObject();
        var data = encoded["data"]!.DeepClone().AsObject();
        HideCommit(data, envelope.Data, viewer);

        // The other attributes name the source and the producer, and count the events of all namespaces.
        IEnumerable<string> names = AttributeOrder;
        if (viewer.CanReadEverything)
            names = names.Union(encoded.Select(attribute => attribute.Key), StringComparer.Ordinal);
        var json = new JsonObject();
        foreach (var name in names.Where(name => name != "data"))
            json[name] = encoded[name]?.DeepClone();
        json["data"] = data;
        return json.ToJsonString(ChangeItems.Readable);
    }

    private static PlatformEvent WithoutSecrets(PlatformEvent data) =>
        data switch
        {
            PlatformEvent.ChangeRequested request => request with
            {
                Deltas = [.. request.Deltas.Select(DeltaRedaction.Of)],
                Manifest = Redaction.OfManifest(request.Manifest),
            },
            PlatformEvent.DriftDetected drift => drift with { Deltas = [.. drift.Deltas.Select(DeltaRedaction.Of)] },
            _ => data,
        };

    /// <summary>
    /// An event contains the active commit even if that commit changed only other namespaces. A viewer who may not read
    /// the source gets only the commit that caused the change, and not its repository.
    /// </summary>
    private static void HideCommit(JsonObject json, PlatformEvent data, Viewer viewer)
    {
        var cause = (data as PlatformEvent.ChangeRequested)?.Cause ?? (data as PlatformEvent.ChangeBlocked)?.Cause;
        var commit = cause?.Commit ?? (data as PlatformEvent.DriftDetected)?.Commit;
        if (commit is null || viewer.CanRead(commit.Source))
            return;
        var parent = cause is null ? json : json["cause"]!.AsObject();
        parent.Remove("commit");
        json.Remove("leader");
        parent.Remove("activeSha");
        parent.Remove("lastChangeSha");
        if (cause is { IsCausedByCommit: true })
            parent["commit"] = new JsonObject
            {
                ["sha"] = commit.Sha,
                ["author"] = commit.Author,
                ["message"] = commit.Message,
            };
        if (cause is { IsCausedByCommit: true, Commit.Merged: { } merged })
            parent["commit"]!["merged"] = new JsonObject
            {
                ["sha"] = merged.Sha,
                ["author"] = merged.Author,
                ["message"] = merged.Message,
            };
    }
}
