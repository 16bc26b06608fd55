using System.Text.RegularExpressions;
using Confluent.Kafka.Admin;
using GitOpsKafka.Tests.Integration.ExternalClusters;
using AclOperation = Confluent.Kafka.Admin.AclOperation;

namespace GitOpsKafka.Tests.Integration.Auditing;

/// <summary>
/// Derives the writes of clients from the output of <c>kafka-dump-log.sh</c>. A record of an unknown type fails the
/// test. Source: https://github.com/apache/kafka/tree/trunk/metadata/src/main/resources/common/metadata.
/// </summary>
internal sealed partial class MetadataLog
{
    private const int TopicResource = 2;

    /// <summary>Ends a name in a pattern, so that <c>orders</c> does not match <c>orders.v2</c>.</summary>
    private const string End = @"(?![\w.-])";

    private static readonly string[] KafkasOwnRecords =
    [
        "BROKER_REGISTRATION_CHANGE_RECORD",
        "CLEAR_ELR_RECORD",
        "PRODUCER_IDS_RECORD",
        "REGISTER_BROKER_RECORD",
        "REGISTER_CONTROLLER_RECORD",
    ];

    private static readonly string[] KafkasOwnTopics = ["__consumer_offsets", "__transaction_state"];

    private readonly Dictionary<string, string> _topicsById = [];
    private readonly Dictionary<string, (string User, string Text)> _aclsById = [];
    private readonly List<MetadataWrite> _writes = [];

    /// <summary>The topic whose configuration and partitions follow, until its batch or its partitions end.</summary>
    private (string Name, DateTimeOffset Time, bool HasPartitions)? _newTopic;

    private DateTimeOffset _time;

    /// <summary>Returns the writes in their order, without the records from the formatting of the cluster.</summary>
    public static async Task<List<MetadataWrite>> ReadWritesAsync(KafkaBroker broker)
    {
        var log = new MetadataLog();
        var records = await new KafkaTools(broker).ReadMetadataRecordsAsync();
        foreach (var line in records.SkipWhile(line => !line.Contains("REGISTER_BROKER", StringComparison.Ordinal)))
        {
            var record = RecordLine.Match(line);
            Assert.True(record.Success, line);
            var payload = JsonElement.Parse(record.Groups["payload"].Value);
            log._time = DateTimeOffset.FromUnixTimeMilliseconds(
                long.Parse(record.Groups["time"].Value, CultureInfo.InvariantCulture)
            );
            log.Read(Text(payload, "type"), payload.GetProperty("data"));
        }

        return log._writes.FindAll(write =>
            !KafkasOwnTopics.Any(topic => write.Text.StartsWith($"topic {topic}:", StringComparison.Ordinal))
        );
    }

    private void Read(string type, JsonElement data)
    {
        if (KafkasOwnRecords.Contains(type) || TryExtendNewTopic(type, data))
            return;
        _newTopic = null;
        switch (type)
        {
            case "TOPIC_RECORD":
                var created = _topicsById[Text(data, "topicId")] = Text(data, "name");
                _newTopic = (created, _time, false);
                Add($"topic {created}: create", $"^create topic {Name(created)}");
                break;
            case "REMOVE_TOPIC_RECORD":
                Add($"topic {TopicOf(data)}: delete", $"^delete topic {Name(TopicOf(data))}");
                break;
            case "PARTITION_RECORD":
                Add(
                    $"topic {TopicOf(data)}: add partition {Text(data, "partitionId")}",
                    $"^(add partitions to topic|increase partitions) {Name(TopicOf(data))}"
                );
                break;
            case "PARTITION_CHANGE_RECORD":
                ReadPartitionChange(data);
                break;
            case "CONFIG_RECORD":
                ReadConfig(data);
                break;
            case "ACCESS_CONTROL_ENTRY_RECORD" or "REMOVE_ACCESS_CONTROL_ENTRY_RECORD":
                ReadAcl(data, isRemoval: type.StartsWith("REMOVE", StringComparison.Ordinal));
                break;
            case "CLIENT_QUOTA_RECORD":
                ReadQuota(data);
                break;
            case "USER_SCRAM_CREDENTIAL_RECORD":
                var user = Text(data, "name");
                Add(
                    $"user {user}: set password",
                    $"^(issue a password for user|set the password of user|set password) {Name(user)}"
                );
                break;
            case "REMOVE_USER_SCRAM_CREDENTIAL_RECORD":
                var revoked = Text(data, "name");
                // The users guide documents that a removal begins by setting a random password.
                _writes.RemoveAt(_writes.FindLastIndex(write => write.Text == $"user {revoked}: set password"));
                Add(
                    $"user {revoked}: remove password",
                    $"^(revoke the password of user|remove password) {Name(revoked)}"
                        + $"|^remove from user {Name(revoked)}: the password"
                );
                break;
            default:
                Assert.Fail($"unknown record {type}: {data}");
                break;
        }
    }

    /// <summary>Kafka writes a new topic as one batch: the topic, its configuration and its partitions.</summary>
    private bool TryExtendNewTopic(string type, JsonElement data)
    {
        if (_newTopic is not { } topic || topic.Time != _time)
            return false;
        if (type == "PARTITION_RECORD" && TopicOf(data) == topic.Name)
        {
            _newTopic = topic with { HasPartitions = true };
            return true;
        }

        if (type != "CONFIG_RECORD" || topic.HasPartitions || Text(data, "resourceName") != topic.Name)
            return false;
        _writes[^1] = _writes[^1] with { InitialKeys = [.. _writes[^1].InitialKeys, Text(data, "name")] };
        return true;
    }

    /// <summary>Only a reassignment changes the replicas. Kafka itself changes the leader and the ISR.</summary>
    private void ReadPartitionChange(JsonElement data)
    {
        if (!data.TryGetProperty("replicas", out var replicas) || replicas.ValueKind == JsonValueKind.Null)
            return;
        var partition = $"{TopicOf(data)}-{Text(data, "partitionId")}";
        Add($"partition {partition}: reassign", $"^reassign (.*, )?{Name(partition)}");
    }

    private void ReadConfig(JsonElement data)
    {
        var (name, key, value) = (
            Text(data, "resourceName"),
            Text(data, "name"),
            data.GetProperty("value").GetString()
        );
        var change = value is null ? $"remove {key}" : $"set {key}={value}";
        var isTopic = data.GetProperty("resourceType").GetInt32() == TopicResource;
        var text = isTopic ? $"topic {name}: {change}" : $"broker {(name == "" ? "defaults" : name)}: {change}";
        // The audit log guide documents that the moves of a change stand for their throttle.
        if (key.Contains(".replication.throttled.", StringComparison.Ordinal))
            Add(text, $"^reassign |^configure .*{Name(key)}");
        else if (isTopic)
            Add(
                text,
                $"^set on topic {Name(name)}:.* {Name(key)}={Name(value ?? "<default>")}"
                    + $"|^configure topic {Name(name)}:.* {Name(key)}"
            );
        else
            Add(text, $"broker.* {Name(key)}| {Name(key)}.*broker");
    }

    private void ReadAcl(JsonElement data, bool isRemoval)
    {
        if (!isRemoval)
        {
            var permission = (AclPermissionType)data.GetProperty("permissionType").GetInt32();
            var operation = (AclOperation)data.GetProperty("operation").GetInt32();
            var resource = (Confluent.Kafka.Admin.ResourceType)data.GetProperty("resourceType").GetInt32();
            _aclsById[Text(data, "id")] = (
                Text(data, "principal")["User:".Length..],
                $"{permission.ToString().ToLowerInvariant()} {operation} on "
                    + $"{resource.ToString().ToLowerInvariant()} \"{Text(data, "resourceName")}\""
            );
        }

        var (user, acl) = _aclsById[Text(data, "id")];
        Add(
            $"user {user}: {(isRemoval ? "remove" : "add")} {acl}",
            $"user {Name(user)}:.* {(isRemoval ? "(?<!add )" : "add ")}{Regex.Escape(acl)}"
        );
    }

    private void ReadQuota(JsonElement data)
    {
        var user = Text(Assert.Single(data.GetProperty("entity").EnumerateArray()), "entityName");
        var key = Text(data, "key");
        var field = Regex.Replace(key, "_(.)", letter => letter.Groups[1].Value.ToUpperInvariant());
        var value = data.GetProperty("value").GetDouble();
        // A line lists the quotas that remain, or those that a deletion removes.
        if (data.GetProperty("remove").GetBoolean())
            Add(
                $"user {user}: remove {key}",
                $"quotas of user {Name(user)}(?!.*{field})|^remove from user {Name(user)}:.*{field}"
            );
        else
            Add($"user {user}: set {key}={value}", $"quotas of user {Name(user)}.*{field}={Name($"{value}")}");
    }

    private void Add(string text, string pattern) => _writes.Add(new MetadataWrite(_time, text, pattern));

    private string TopicOf(JsonElement data) => _topicsById[Text(data, "topicId")];

    private static string Name(string name) => Regex.Escape(name) + End;

    private static string Text(JsonElement data, string field) => data.GetProperty(field).ToString();

    [GeneratedRegex(@"CreateTime: (?<time>\d+) .* payload: (?<payload>\{.*\})\s*$")]
    private static partial Regex RecordLine { get; }
}
