namespace GitOpsKafka.Tests.Integration.Generated.Kafka;

/// <summary>
/// The state of a Kafka cluster and the writes that led to it, from the segment of its metadata log. It is decoded in
/// process because it is read many times for each commit, and <c>kafka-dump-log.sh</c> takes seconds. A record of an
/// unknown type fails the test. Source:
/// https://github.com/apache/kafka/tree/trunk/metadata/src/main/resources/common/metadata.
/// </summary>
internal sealed class MetadataImage
{
    private const int ControlBatch = 0x20;
    private const short KRaftVersionRecord = 5;
    private const short VotersRecord = 6;
    private const byte TopicResource = 2;
    private const byte FirstAclCode = 2;
    private const byte LiteralPattern = 3;
    private const byte AllowPermission = 3;
    private const byte ScramSha256 = 1;

    private readonly Dictionary<string, Topic> _topicsById = [];
    private readonly Dictionary<string, (string User, string Text)> _aclsById = [];

    /// <summary>The topics that the current batch creates. Their configuration and partitions follow in it.</summary>
    private readonly HashSet<string> _createdInBatch = [];

    /// <summary>The records before the first registration of a broker come from the formatting.</summary>
    private bool _hasBrokers;

    private DateTimeOffset _time;

    private enum RecordType
    {
        RegisterBroker = 0,
        UnregisterBroker = 1,
        Topic = 2,
        Partition = 3,
        Config = 4,
        PartitionChange = 5,
        RemoveTopic = 9,
        UserScramCredential = 11,
        FeatureLevel = 12,
        ClientQuota = 14,
        ProducerIds = 15,
        BrokerRegistrationChange = 17,
        AccessControlEntry = 18,
        RemoveAccessControlEntry = 19,
        NoOp = 20,
        RemoveUserScramCredential = 22,
        BeginTransaction = 23,
        EndTransaction = 24,
        RegisterController = 27,
        ClearElr = 28,
    }

    public IEnumerable<Topic> Topics => _topicsById.Values;

    public IEnumerable<(string User, string Text)> Acls => _aclsById.Values;

    /// <summary>The dynamic configuration by broker ID, and that of the cluster under <c>default</c>.</summary>
    public Dictionary<string, Dictionary<string, string>> BrokerConfigs { get; } = [];

    public Dictionary<(string User, string Key), double> Quotas { get; } = [];

    public HashSet<(string User, string Mechanism)> Passwords { get; } = [];

    /// <summary>The users that have an ACL, a quota or a password.</summary>
    public HashSet<string> Users { get; } = [];

    public Dictionary<string, short> Features { get; } = [];

    public int[] Voters { get; private set; } = [];

    /// <summary>The writes of clients, oldest first. Kafka appends no record for a write without an effect.</summary>
    public List<ServerWrite> Writes { get; } = [];

    /// <summary>Decodes the complete batches of a segment, to which a controller may be appending.</summary>
    public static MetadataImage Of(byte[] segment)
    {
        var image = new MetadataImage();
        var log = new MetadataReader(segment);
        while (log.Remaining >= sizeof(long) + sizeof(int))
        {
            log.Skip(sizeof(long));
            var length = log.ReadInt32();
            if (length > log.Remaining)
                break;
            image.ReadBatch(log.Take(length));
        }

        return image;
    }

    /// <summary>Source: https://kafka.apache.org/documentation/#recordbatch.</summary>
    private void ReadBatch(MetadataReader batch)
    {
        batch.Skip(9); // The leader epoch, the magic byte and the CRC.
        var isControl = (batch.ReadInt16() & ControlBatch) != 0;
        batch.Skip(12); // The last offset and the first timestamp.
        _time = DateTimeOffset.FromUnixTimeMilliseconds(batch.ReadInt64());
        batch.Skip(14); // The producer's ID, epoch and sequence number.
        _createdInBatch.Clear();
        for (var count = batch.ReadInt32(); count > 0; count--)
        {
            var record = batch.Take(batch.ReadVarint());
            record.Skip(1);
            _ = record.ReadVarint(); // The timestamp delta.
            _ = record.ReadVarint(); // The offset delta.
            var key = record.Take(Math.Max(0, record.ReadVarint()));
            var value = record.Take(record.ReadVarint());
            if (isControl)
                ReadControlRecord(key, value);
            else
                ReadRecord(value);
        }
    }

    private void ReadControlRecord(MetadataReader key, MetadataReader value)
    {
        key.Skip(sizeof(short));
        value.Skip(sizeof(short));
        var type = key.ReadInt16();
        if (type == KRaftVersionRecord)
            Features["kraft.version"] = value.ReadInt16();
        if (type != VotersRecord)
            return;
        Voters = value.ReadArray(() =>
        {
            var id = value.ReadInt32();
            _ = value.ReadUuid();
            _ = value.ReadArray(() => (value.ReadString(), value.ReadString(), value.ReadInt16(), value.ReadTags()));
            _ = (value.ReadInt16(), value.ReadInt16(), value.ReadTags(), value.ReadTags());
            return id;
        });
    }

    private void ReadRecord(MetadataReader record)
    {
        _ = record.ReadUnsignedVarint(); // The version of the frame.
        var type = (RecordType)record.ReadUnsignedVarint();
        _ = record.ReadUnsignedVarint(); // The version of the record. Later versions only append fields.
        switch (type)
        {
            case RecordType.RegisterBroker:
                _hasBrokers = true;
                break;
            case RecordType.UnregisterBroker:
                Add("cluster", "update", $"unregister-broker {record.ReadInt32()}");
                break;
            case RecordType.FeatureLevel:
                var feature = record.ReadString();
                Features[feature] = record.ReadInt16();
                Add("cluster", "update", $"raise-features {feature}");
                break;
            case RecordType.Topic:
                var created = new Topic(record.ReadString(), record.ReadUuid());
                _topicsById[created.Id] = created;
                Add($"topic/{created.Name}", "create", "create-topic");
                _createdInBatch.Add(created.Name);
                break;
            case RecordType.RemoveTopic:
                _topicsById.Remove(record.ReadUuid(), out var removed);
                Add($"topic/{removed!.Name}", "delete", "delete-topic");
                break;
            case RecordType.Partition:
                ReadPartition(record);
                break;
            case RecordType.PartitionChange:
                ReadPartitionChange(record);
                break;
            case RecordType.Config:
                ReadConfig(record);
                break;
            case RecordType.AccessControlEntry:
                ReadAcl(record);
                break;
            case RecordType.RemoveAccessControlEntry:
                _aclsById.Remove(record.ReadUuid(), out var revoked);
                AddToUser(revoked.User, "remove-acls");
                break;
            case RecordType.ClientQuota:
                ReadQuota(record);
                break;
            case RecordType.UserScramCredential or RecordType.RemoveUserScramCredential:
                ReadPassword(record, isSet: type == RecordType.UserScramCredential);
                break;
            default:
                Assert.True(Enum.IsDefined(type), $"The metadata log has a record of the unknown type {type}.");
                break;
        }
    }

    private void ReadPartition(MetadataReader record)
    {
        var number = record.ReadInt32();
        var topic = _topicsById[record.ReadUuid()];
        topic.Partitions[number] = new Partition(record.ReadInt32Array(), record.ReadInt32Array());
        AddUpdate(topic, "add-partitions");
    }

    /// <summary>Only a reassignment changes the replicas. Kafka itself changes the leader and the ISR.</summary>
    private void ReadPartitionChange(MetadataReader record)
    {
        var number = record.ReadInt32();
        var topic = _topicsById[record.ReadUuid()];
        var fields = record.ReadTags();
        var isr = fields.GetValueOrDefault(0)?.ReadInt32Array();
        var replicas = fields.GetValueOrDefault(2)?.ReadInt32Array();
        var previous = topic.Partitions[number];
        topic.Partitions[number] = new Partition(replicas ?? previous.Replicas, isr ?? previous.Isr);
        if (replicas is not null)
            AddUpdate(topic, "reassign");
    }

    private void ReadConfig(MetadataReader record)
    {
        var isTopic = record.ReadByte() == TopicResource;
        var (name, key, value) = (record.ReadString(), record.ReadString(), record.ReadNullableString());
        Dictionary<string, string> config;
        if (isTopic)
        {
            var topic = Topics.Single(candidate => candidate.Name == name);
            config = topic.Config;
            AddUpdate(topic, $"alter-topic {key}");
        }
        else
        {
            var broker = name.Length == 0 ? "default" : name;
            BrokerConfigs.TryAdd(broker, []);
            config = BrokerConfigs[broker];
            Add($"broker/{broker}", "update", $"alter-settings {key}");
        }

        if (value is null)
            config.Remove(key);
        else
            config[key] = value;
    }

    /// <summary>The product's enums have the order of Kafka's codes, which start with UNKNOWN and ANY.</summary>
    private void ReadAcl(MetadataReader record)
    {
        var id = record.ReadUuid();
        var resource = new AclResource
        {
            Type = (AclResourceType)(record.ReadByte() - FirstAclCode),
            Name = record.ReadString(),
            PatternType = record.ReadByte() == LiteralPattern ? AclPatternType.Literal : AclPatternType.Prefixed,
        };
        var (user, host) = (record.ReadString()["User:".Length..], record.ReadString());
        var operation = (AclOperation)(record.ReadByte() - FirstAclCode);
        var permission = record.ReadByte() == AllowPermission ? AclPermission.Allow : AclPermission.Deny;
        _aclsById[id] = (user, new AclBinding(resource, operation, permission, host).ToString());
        AddToUser(user, "add-acls");
    }

    private void ReadQuota(MetadataReader record)
    {
        var entity = record.ReadArray(() =>
            (Type: record.ReadString(), Name: record.ReadNullableString(), Tags: record.ReadTags())
        );
        var user = entity is [("user", { } name, _)]
            ? name
            : string.Join(',', entity.Select(part => $"{part.Type}={part.Name}"));
        var (key, value) = (record.ReadString(), record.ReadDouble());
        if (record.ReadByte() == 0)
            Quotas[(user, key)] = value;
        else
            Quotas.Remove((user, key));
        AddToUser(user, $"set-quota {key}");
    }

    private void ReadPassword(MetadataReader record, bool isSet)
    {
        var password = (
            User: record.ReadString(),
            Mechanism: record.ReadByte() == ScramSha256 ? "SCRAM-SHA-256" : "SCRAM-SHA-512"
        );
        _ = isSet ? Passwords.Add(password) : Passwords.Remove(password);
        // The users guide documents that a removal begins by setting a random password.
        if (!isSet)
            Writes.RemoveAt(
                Writes.FindLastIndex(write =>
                    write.Target == $"principal/{password.User}" && write.Detail == "set-password"
                )
            );
        AddToUser(password.User, isSet ? "set-password" : "remove-password");
    }

    private void AddToUser(string user, string detail)
    {
        var exists =
            Acls.Any(acl => acl.User == user)
            || Quotas.Keys.Any(quota => quota.User == user)
            || Passwords.Any(password => password.User == user);
        var hasChanged = exists ? Users.Add(user) : Users.Remove(user);
        var verb = exists ? "create" : "delete";
        Add($"principal/{user}", hasChanged ? verb : "update", detail);
    }

    private void AddUpdate(Topic topic, string detail)
    {
        if (!_createdInBatch.Contains(topic.Name))
            Add($"topic/{topic.Name}", "update", detail);
    }

    private void Add(string target, string verb, string detail)
    {
        if (_hasBrokers)
            Writes.Add(new ServerWrite(_time, target, verb, detail));
    }

    public sealed record Topic(string Name, string Id)
    {
        public SortedDictionary<int, Partition> Partitions { get; } = [];

        public Dictionary<string, string> Config { get; } = [];
    }

    public sealed record Partition(int[] Replicas, int[] Isr);
}
