using GitOpsKafka.Core.Kinds.Topics.Templates;
using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Topics;

namespace GitOpsKafka.Ui.Pages.SelfService;

/// <summary>Reads the fields of the forms for new manifests, and collects their errors. Not thread-safe.</summary>
internal sealed class DraftForm(ViewRequest request)
{
    private readonly List<string> _errors = [];

    public static ImmutableArray<string> Roles { get; } = ["producer", "consumer", "streams"];

    public DraftView Topic(DraftQuery query) => WithErrors(query.Topic(request.Viewer, ReadRequest(), ReadTopic()));

    public DraftView Access(DraftQuery query) =>
        WithErrors(query.Access(request.Viewer, ReadRequest(), request.Query("user"), ReadAccess()));

    /// <summary>
    /// A half-typed value is an error in the form, and not a failed request. The form then has no manifest to copy,
    /// because it would lack that value.
    /// </summary>
    private DraftView WithErrors(DraftView view) =>
        _errors.Count == 0 ? view : view with { Errors = [.. _errors, .. view.Errors], Yaml = null, EditorUrl = null };

    private DraftRequest ReadRequest() => new(request.Query("target"), ReadPairs("labels"));

    private TopicTemplate? ReadTopic()
    {
        var settings = new TopicSettings();
        settings.AddConfig("config:", ReadPairs("config"));
        settings.AddRetention("retention:", request.Query("retention"));
        settings.AddRetentionBytes("retentionBytes:", request.Query("retentionBytes"));
        _errors.AddRange(settings.Errors);

        return request.Query("name") is { } name
            ? new TopicTemplate(name)
            {
                Partitions = ReadCount("partitions"),
                ReplicationFactor = ReadCount("replicationFactor"),
                Config = settings.Config,
            }
            : null;
    }

    private AccessTemplate ReadAccess()
    {
        var role = request.Query("role") ?? Roles[0];
        if (!Roles.Contains(role))
            _errors.Add($"role: must be one of {string.Join(", ", Roles)}");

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
                _errors.Add($"{field}: \"{item}\" must have the form key=value");
        }
        return pairs;
    }

    private int? ReadCount(string field)
    {
        if (int.TryParse(request.Query(field), NumberStyles.None, CultureInfo.InvariantCulture, out var count))
            return count;
        if (request.Query(field) is not null)
            _errors.Add($"{field}: must be a whole number");
        return null;
    }
}
