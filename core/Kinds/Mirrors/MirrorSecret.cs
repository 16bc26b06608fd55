using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connect.Rules;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>
/// The Secret from which the connectors read the connection settings of both clusters, with one key per setting. It is
/// not part of a plan, because plans are published. Pure. See decision 0062.
/// </summary>
public static class MirrorSecret
{
    private const string RevisionPrefix = "revision-";
    private const string ComponentLabel = "app.kubernetes.io/component";
    private const string Component = "kafka-mirror";

    public static string NameOf(string mirror) => $"{mirror}-mirror";

    public static ObjectKey KeyOf(string @namespace, string mirror) =>
        new(ResourceType.Secrets, @namespace, NameOf(mirror));

    /// <summary>Returns the KafkaMirror that a Secret of <see cref="MountedBy"/> is named after.</summary>
    public static ObjectKey MirrorOf(ObjectKey secret) =>
        new(MirrorKind.Instance.Type, secret.Namespace, secret.Name[..^NameOf("").Length]);

    /// <summary>Returns the key that exists only in this revision of the Secret. Its value is <c>true</c>.</summary>
    public static string RevisionKeyOf(string revision) => RevisionPrefix + revision;

    /// <summary>Returns the Secrets with the name of a mirror's that a StatefulSet mounts; none for null.</summary>
    public static IEnumerable<ObjectKey> MountedBy(KubeObject? workers) =>
        from volume in workers?.At("spec", "template", "spec", "volumes")?.EnumerateArray().ToList() ?? []
        let name = volume.TryGetProperty("secret", out var secret) ? secret.GetProperty("secretName").GetString() : null
        where name?.EndsWith(NameOf(""), StringComparison.Ordinal) == true
        select new ObjectKey(ResourceType.Secrets, workers!.Key.Namespace, name!);

    /// <summary>Returns whether GitOpsKafka generated the Secret for a mirror.</summary>
    public static bool IsGenerated(KubeObject secret) =>
        secret.Label(ComponentLabel) == Component
        && (!ForeignObjects.IsForeign(secret) || !OwnerReference.AllOf(secret).Any());

    /// <summary>
    /// Returns the revision of a Secret that has these settings, and otherwise null. Another key counts only if the
    /// status lists it for that revision, because a write cannot remove a key that another field manager has added.
    /// </summary>
    public static string? FindRevision(
        KafkaMirror mirror,
        KubeObject? secret,
        IReadOnlyDictionary<string, string> settings
    )
    {
        if (!settings.All(setting => SecretText.Read(secret, setting.Key) == setting.Value))
            return null;
        var keys = secret?.At("data")?.EnumerateObject().Select(entry => entry.Name).ToList() ?? [];
        var revision = keys.Find(key => key.StartsWith(RevisionPrefix, StringComparison.Ordinal))?[
            RevisionPrefix.Length..
        ];
        var hasObsoleteKey =
            mirror.Status?.Connection is { } reported
            && reported.Revision == revision
            && !reported.Settings.All(settings.ContainsKey);
        return hasObsoleteKey ? null : revision;
    }

    /// <summary>Returns a new revision. It is published, so it is not derived from the credentials.</summary>
    public static string NextRevision(KafkaMirror mirror, KubeObject? secret) =>
        Planner.Hash([
            mirror.Metadata.Uid ?? "",
            mirror.Status?.Connection?.Revision ?? "",
            secret?.ResourceVersion ?? "",
        ])[..10];

    /// <summary>Describes a revision of the Secret for the status.</summary>
    public static MirrorConnection Describe(
        KafkaMirror mirror,
        KafkaConnect connect,
        string revision,
        MirrorEndpoints endpoints
    ) =>
        new()
        {
            Revision = revision,
            DefaultsVersion = mirror.Status?.Connection is { } known
                ? known.DefaultsVersion
                : MirrorSettings.DefaultsVersion,
            CopiesTopicDefaults = mirror.Status?.Connection is { } existing
                ? existing.CopiesTopicDefaults
                : !endpoints.TargetHasTopicDefaults,
            Settings = [.. endpoints.Settings.Keys.Order(StringComparer.Ordinal)],
            SourceClusterId = endpoints.SourceClusterId,
            Target = connect.Spec.ClusterRef?.Name ?? "",
            StorageTopics = [.. StorageTopic.Of(connect.Spec, connect.GroupId).Select(topic => topic.Name)],
        };

    /// <summary>
    /// Renders the Secret. It belongs to the KafkaConnect, because the pods cannot start without it as long as the
    /// KafkaConnect lists it.
    /// </summary>
    /// <param name="connect">The live KafkaConnect.</param>
    /// <param name="data">The entries. May be empty.</param>
    /// <param name="version">The resource version that the write requires; null for an unconditional write.</param>
    public static KubeObject Render(
        string mirror,
        KubeObject connect,
        IEnumerable<KeyValuePair<string, string>> data,
        string? version
    )
    {
        var entries = data.ToDictionary(entry => entry.Key, entry => Encoding.UTF8.GetBytes(entry.Value));
        return Rendered.Object(
            ResourceType.Secrets,
            new V1Secret
            {
                Metadata = new V1ObjectMeta
                {
                    Name = NameOf(mirror),
                    NamespaceProperty = connect.Key.Namespace,
                    ResourceVersion = version,
                    Labels = new Dictionary<string, string>(StringComparer.Ordinal)
                    {
                        ["app.kubernetes.io/managed-by"] = MetadataKeys.FieldManager,
                        [ComponentLabel] = Component,
                    },
                    OwnerReferences =
                    [
                        Rendered.Owner(KafkaConnect.KindName, connect.Key.Name, connect.Uid, isController: null),
                    ],
                },
                Data = entries.Count == 0 ? null : entries,
            }
        );
    }
}
