using System.ComponentModel;
using System.Reflection;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using static GitOpsKafka.Tests.Unit.Docs.MarkdownPage;

namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>Generates <c>docs/reference/events.md</c> from the JSON contract of the event types.</summary>
internal static class EventsPage
{
    private const string Introduction = """
        Each record in the event topic is a [CloudEvents 1.0](https://cloudevents.io) event in JSON. This page lists the
        fields of `data` for each `type`. A later release may add fields, so ignore the fields that you do not know.
        [Audit log](../guides/audit-log.md) explains how to read and verify the events. For the events that
        `kubectl events` shows, see [Reasons](reasons.md#kubernetes-events).
        """;

    private static readonly XmlDocs Docs = new(JsonNamingPolicy.CamelCase.ConvertName);

    /// <summary>The headings of the objects that events contain, by type name.</summary>
    private static readonly Dictionary<string, string> Objects = new(StringComparer.Ordinal)
    {
        ["BlockDetails"] = "Block details",
        ["BlockReason"] = "Block reason",
        ["CauseData"] = "Cause",
        ["Commit"] = "Commit",
        ["CopyProgressData"] = "Copy progress",
        ["PauseData"] = "Pause",
        ["ClientImpactData"] = "Client impact",
        ["EffectData"] = "Effect",
        ["FieldDelta"] = "Field difference",
        ["GrantedApproval"] = "Granted approval",
        ["Hold"] = "Hold",
        ["MergedCommit"] = "Merged commit",
        ["NeededApproval"] = "Needed approval",
        ["LeaderTerm"] = "Leader term",
        ["PartitionMove"] = "Partition move",
    };

    /// <summary>
    /// The descriptions of fields without a documentation comment. An entry with a type name overrides the comment.
    /// </summary>
    private static readonly Dictionary<string, string> Descriptions = new(StringComparer.Ordinal)
    {
        ["after"] = "The value after the change. Null if the field is absent.",
        ["attempt"] = "The number of the attempt.",
        ["before"] = "The value before the change. Null if the field is absent.",
        ["branch"] = "The tracked branch, `refs/tags/NAME`, the SHA of a pinned commit, or a detached `HEAD`.",
        ["cause"] = "What caused the change.",
        ["changeId"] = "The id that all events of one change share.",
        ["commit"] = "The commit that was read.",
        ["committer"] = "The committer, as `Name <address>`.",
        ["deltas"] = "The fields that differ.",
        ["durationMs"] = "How long the worker needed, in milliseconds.",
        ["effects"] = "The planned steps of the change.",
        ["groups"] = "The groups of the user.",
        ["isAllowed"] = "Whether the webhook allowed the request.",
        ["isDryRun"] = "Whether the request was a dry run.",
        ["operation"] = "What the change does. `restore` reverts drift.",
        ["partition"] = "The number of the partition.",
        ["planId"] = "The id of the plan that contains the change.",
        ["reason"] = "Why the change is blocked.",
        ["resource"] = "The resource, as `Kind/namespace/name`.",
        ["reviewUid"] = "The UID of the admission request.",
        ["risk"] =
            "Whether the step restarts nodes or deletes data. It is always `safe`, `restart` or `dataLoss`, so check "
            + "`risks` too.",
        ["ruleIds"] = "The ids of the violated [rules](rules.md).",
        ["shortSha"] = "The first 8 digits of the commit SHA.",
        ["step"] = "The description of the step.",
        ["summary"] = "The description of the step.",
        ["time"] = "The time of the commit.",
        ["topic"] = "The name of the topic.",
        ["user"] = "The Kubernetes user that sent the request.",
        ["worker"] = "The name of the worker.",
        ["AdmissionReviewed.operation"] = "The operation of the admission request, such as `CREATE`.",
        ["BlockReason.code"] = "The [reason](reasons.md#blocked-changes), such as `DeletionProtected`.",
        ["ChangeFailed.reason"] = "The [reason](reasons.md#failures-and-waits), such as `KafkaUnreachable`.",
        ["Commit.author"] = "The author, as `Name <address>`.",
        ["Commit.sha"] = "The commit SHA, as 40 hex digits.",
        ["EffectData.risks"] =
            "All risks of the step, in increasing order of severity. It is omitted if `risk` says everything.",
        ["EffectData.kind"] = "The type of the step, such as `scaleNodes`.",
    };

    public static string Generate()
    {
        var page = new MarkdownPage("Event types", nameof(EventsPage));
        page.Add(Introduction);
        var objects = new HashSet<Type>();
        page.Add("## Events");
        foreach (var (name, type) in EventTypes.ByName.OrderBy(entry => entry.Key, StringComparer.Ordinal))
        {
            var shortName = string.Join('.', name.Split('.')[2..^1]);
            page.Add($"### {shortName}");
            page.Add($"Type: `{name}`");
            page.Add(Docs.Summary(type));
            AddFields(page, type, objects);
            AddNotes(page, shortName);
        }

        // An object can contain further objects, so the set grows during the loop.
        page.Add("## Objects");
        var written = new HashSet<Type>();
        while (objects.Except(written).MinBy(type => Objects[type.Name], StringComparer.Ordinal) is { } next)
        {
            written.Add(next);
            page.Add($"### {Objects[next.Name]}");
            AddFields(page, next, objects);
            AddNotes(page, Objects[next.Name]);
        }

        return page.ToString();
    }

    private static void AddNotes(MarkdownPage page, string heading)
    {
        if (EventNotes.ByHeading.TryGetValue(heading, out var notes))
            page.Add(notes);
    }

    private static void AddFields(MarkdownPage page, Type type, HashSet<Type> objects)
    {
        var properties = EventJson.Options.GetTypeInfo(type).Properties.Where(property => property.Get is not null);
        page.AddTable(["Field", "Type", "Description"], properties.Select(property => Row(type, property, objects)));
    }

    private static string[] Row(Type owner, JsonPropertyInfo property, HashSet<Type> objects)
    {
        var member = (MemberInfo)property.AttributeProvider!;
        if (!Descriptions.TryGetValue($"{owner.Name}.{property.Name}", out var description))
            description = Docs.Describe(owner, member.Name);
        if (description.Length == 0)
            description = member.GetCustomAttribute<DescriptionAttribute>()?.Description
                ?? Descriptions.GetValueOrDefault(property.Name, "");

        var type = TypeName(property.PropertyType, objects);
        if (member.IsDefined(typeof(JsonIgnoreAttribute)))
            type += ", optional";
        else if (property.IsGetNullable)
            type += " or null";
        return [Code(property.Name), type, description];
    }

    private static string TypeName(Type declared, HashSet<Type> objects)
    {
        var type = Nullable.GetUnderlyingType(declared) ?? declared;
        if (type == typeof(string) || type == typeof(ResourceKey))
            return "string";
        if (type == typeof(int) || type == typeof(long))
            return "integer";
        if (type == typeof(double))
            return "number";
        if (type == typeof(bool))
            return "boolean";
        if (type == typeof(DateTimeOffset))
            return "RFC 3339 time";
        if (type == typeof(JsonElement))
            return "any JSON value";
        if (type.IsEnum)
            return $"one of {Code(Enum.GetNames(type).Select(JsonNamingPolicy.CamelCase.ConvertName))}";
        if (type.GenericTypeArguments is [var item])
            return $"list of {TypeName(item, objects)}";

        objects.Add(type);
        var heading = Objects[type.Name].ToLowerInvariant();
        return $"[{heading}](#{heading.Replace(' ', '-')})";
    }
}
