using System.Collections.Immutable;
using System.Globalization;
using GitOpsKafka.Platform.Kinds.Topics.Templates;
using GitOpsKafka.Queries.Topics;
using GitOpsKafka.Ui.Views;

namespace GitOpsKafka.Ui.Pages.SelfService;

/// <summary>Reads the fields of the forms for new manifests, and collects their errors. Not thread-safe.</summary>
internal sealed class DraftForm(ViewRequest request)
{
    public static ImmutableArray<string> Roles { get; } = ["producer", "consumer", "streams"];

    public List<string> Errors { get; } = [];

    public DraftRequest ReadRequest() => new(request.Query("target"), ReadPairs("labels"));

    public TopicTemplate? ReadTopic()
    {
        var settings = new TopicSettings();
        settings.AddConfig("config:", ReadPairs("config"));
        settings.AddRetention("retention:", request.Query("retention"));
        settings.AddRetentionBytes("retentionBytes:", request.Query("retentionBytes"));
        Errors.AddRange(settings.Errors);

        return request.Query("name") is { } name
            ? new TopicTemplate(name)
            {
                Partitions = ReadCount("partitions"),
                ReplicationFactor = ReadCount("replicationFactor"),
                Config = settings.Config,
            }
            : null;
    }

    public AccessTemplate ReadAccess()
    {
        var role = request.Query("role") ?? Roles[0];
        if (!Roles.Contains(role))
            Errors.Add($"role: must be one of {string.Join(", ", Roles)}");

        return new AccessTemplate((AccessRole)Math.Max(Roles.IndexOf(role), 0), ReadTopics("topics"))
        {
            Group = request.Query("group"),
            TransactionalId = request.Query("transactionalId"),
            OutputTopics = ReadTopics("outputTopics"),
        };
    }

    private string[] ReadTopics(string field) => AccessTemplate.SplitTopics(request.Query(field) ?? "");

    private string[] ReadList(string field) =>
        request.Query(field)?.Split(' ', StringSplitOptions.RemoveEmptyEntries) ?? [];

    private Dictionary<string, string> ReadPairs(string field)
    {
        var pairs = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var item in ReadList(field))
        {
            if (item.Split('=', 2) is [{ Length: > 0 } key, var value])
                pairs[key] = value;
            else
                Errors.Add($"{field}: \"{item}\" must have the form key=value");
        }
        return pairs;
    }

    private int? ReadCount(string field)
    {
        if (int.TryParse(request.Query(field), NumberStyles.None, CultureInfo.InvariantCulture, out var count))
            return count;
        if (request.Query(field) is not null)
            Errors.Add($"{field}: must be a whole number");
        return null;
    }
}
