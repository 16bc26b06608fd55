namespace GitOpsKafka.Clients.Leases;

/// <summary>
/// A live Kubernetes Lease. Immutable. Source:
/// https://kubernetes.io/docs/reference/kubernetes-api/cluster-resources/lease-v1/.
/// </summary>
public sealed class Lease(KubeObject live)
{
    /// <summary>The label selector for the Leases of GitOpsKafka.</summary>
    public const string Selector = "app.kubernetes.io/name=gitopskafka";

    /// <summary>The Lease that each worker renews while its spool is full.</summary>
    public const string FullSpoolName = "gitopskafka-worker-spool";

    /// <summary>The Lease that <c>gitopskafka run</c> renews. Its holder may delete the repository's ConfigMap.</summary>
    public const string RunName = "gitopskafka-run";

    /// <summary>The identity of the holder; empty if the Lease is free.</summary>
    public string Holder => live.At("spec", "holderIdentity")?.GetString() ?? "";

    /// <summary>The current term or, if the Lease is free, the last one.</summary>
    public LeaderTerm Term => new(live.Key.Namespace, live.Key.Name, live.Uid, Transitions);

    internal string ResourceVersion => live.ResourceVersion;

    /// <summary>The duration that the holder has set, which may differ from that of this process.</summary>
    internal TimeSpan Duration => TimeSpan.FromSeconds(live.At("spec", "leaseDurationSeconds")?.GetInt32() ?? 0);

    private int Transitions => live.At("spec", "leaseTransitions")?.GetInt32() ?? 0;

    /// <summary>
    /// Returns the text if it consists of lowercase letters, digits and inner dashes, and otherwise a valid Lease name
    /// that is derived from its hash.
    /// </summary>
    public static string ToName(string text)
    {
        var isValid =
            text.Length is > 0 and <= 253
            && text[0] != '-'
            && text[^1] != '-'
            && text.All(letter => char.IsAsciiLetterLower(letter) || char.IsAsciiDigit(letter) || letter == '-');
        if (isValid)
            return text;
        return "gitopskafka-" + TextHash.Of(text)[..16];
    }

    /// <summary>Returns the manifest of a Lease that has no holder.</summary>
    public static JsonObject CreateManifest(ObjectKey key)
    {
        var json = key.NewObject();
        json["metadata"]!["labels"] = new JsonObject { ["app.kubernetes.io/name"] = "gitopskafka" };
        return json;
    }

    /// <summary>Returns the write that starts the next term.</summary>
    internal KubeObject Acquire(string holder, TimeSpan duration, DateTimeOffset now) =>
        Write(holder, duration, Transitions + 1, Format(now), now);

    /// <summary>Returns the write that extends the current term.</summary>
    internal KubeObject Renew(TimeSpan duration, DateTimeOffset now) => Continue(Holder, duration, now);

    /// <summary>Returns the write that frees the Lease. The term lasts until another holder acquires it.</summary>
    internal KubeObject Release(DateTimeOffset now) => Continue("", TimeSpan.FromSeconds(1), now);

    /// <summary>The API server requires exactly six decimal places.</summary>
    internal static string Format(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.ffffff'Z'", CultureInfo.InvariantCulture);

    private KubeObject Continue(string holder, TimeSpan duration, DateTimeOffset now) =>
        Write(holder, duration, Transitions, live.At("spec", "acquireTime")?.GetString() ?? Format(now), now);

    /// <summary>Returns an object whose apply fails with a conflict if the Lease has changed since it was read.</summary>
    private KubeObject Write(string holder, TimeSpan duration, int transitions, string acquiredAt, DateTimeOffset now)
    {
        var json = CreateManifest(live.Key);
        json["metadata"]!["uid"] = live.Uid;
        json["metadata"]!["resourceVersion"] = live.ResourceVersion;
        json["spec"] = new JsonObject
        {
            ["holderIdentity"] = holder,
            ["leaseDurationSeconds"] = (int)Math.Ceiling(duration.TotalSeconds),
            ["leaseTransitions"] = transitions,
            ["acquireTime"] = acquiredAt,
            ["renewTime"] = Format(now),
        };
        return KubeObject.Of(live.Key.Type, json);
    }
}
