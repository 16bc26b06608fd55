using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Clients.PortForwarding;

namespace GitOpsKafka.Clients.Bus;

/// <summary>Configures the event topic and the connection to its Kafka cluster.</summary>
public sealed class BusOptions
{
    public const string DefaultTopic = "gitopskafka.changes";

    /// <summary>The bootstrap brokers, as a comma-separated list of <c>host:port</c>.</summary>
    /// <remarks>Leave it empty and set <c>EventCluster:Namespace</c> to use the managed event cluster.</remarks>
    [Required]
    public string BootstrapServers { get; set; } = "";

    /// <summary>The name of the event topic.</summary>
    /// <value>Default <c>gitopskafka.changes</c>.</value>
    [Required]
    [RegularExpression(
        "^[a-zA-Z0-9._-]{1,249}$",
        ErrorMessage = "{0} must be a Kafka topic name: at most 249 letters, digits, dots, underscores and dashes."
    )]
    public string Topic { get; set; } = DefaultTopic;

    /// <summary>
    /// Additional librdkafka properties for TLS, SASL and tuning, by their librdkafka names. TLS and SASL also accept
    /// the names of Java clients. Properties that would break the guarantees of the audit log are rejected. The
    /// producer uses <c>compression.type=lz4</c> and <c>linger.ms=1</c> unless you set them, and ignores
    /// <c>max.in.flight</c>, <c>enable.gapless.guarantee</c> and <c>message.max.bytes</c> with a warning. With
    /// <c>sasl.oauthbearer.method</c>, librdkafka requests OAuth tokens itself. Source:
    /// https://github.com/confluentinc/librdkafka/blob/master/CONFIGURATION.md.
    /// </summary>
    public Dictionary<string, string> Kafka { get; set; } = [];

    /// <summary>
    /// How often a process checks the TLS and SASL properties in its settings directory, the files that they name, and
    /// the id of an external topic for changes. Other keys need a restart, and so do credentials in environment
    /// variables or in a volume with <c>subPath</c>.
    /// </summary>
    /// <value>Default 10 s.</value>
    [DurationRange("100ms", "1h")]
    public TimeSpan CredentialsInterval { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Whether to create the topic if it is missing, and to reject an existing topic that would lose events.
    /// </summary>
    /// <remarks>Also raises the topic's <c>max.message.bytes</c> if <see cref="MaxEventBytes"/> does not fit.</remarks>
    /// <value>Default true. If false, the process sends no admin requests for the topic.</value>
    public bool CreateTopic { get; set; } = true;

    /// <summary>
    /// Whether to publish to a topic that is compacted or has a finite retention, and only log a warning.
    /// </summary>
    /// <value>Default false.</value>
    public bool AllowUnsafeTopic { get; set; }

    /// <summary>The replication factor with which the topic is created.</summary>
    /// <value>Default: the number of brokers, at most 3.</value>
    [Range(1, 10)]
    public short? ReplicationFactor { get; set; }

    /// <summary>The partition count with which the topic is created.</summary>
    /// <value>Default 12.</value>
    [Range(1, 1000)]
    public int Partitions { get; set; } = 12;

    /// <summary>
    /// The directory of the local spool, on a disk that outlives the process. Only one process can use it at a time.
    /// </summary>
    [Required]
    public string SpoolDirectory { get; set; } = "";

    /// <summary>
    /// The maximum total size in bytes of the events that Kafka has not confirmed. Publishing fails beyond this limit.
    /// </summary>
    /// <value>Default 128 MiB. These events are also held in memory.</value>
    [Range(1L << 20, 1L << 31)]
    public long MaxSpoolBytes { get; set; } = 128L << 20;

    /// <summary>
    /// The maximum size of one event. Larger events are rejected, because a broker would never accept them. If
    /// <c>Bus:CreateTopic</c> is false, keep this size at least 1,024 below the topic's <c>max.message.bytes</c>.
    /// </summary>
    /// <value>Bytes. Default 1,000,000, because brokers accept 1,048,588 bytes including headers by default.</value>
    [Range(1024, 100_000_000)]
    public int MaxEventBytes { get; set; } = 1_000_000;

    /// <summary>The timeout of one request to Kafka.</summary>
    /// <value>Default 10 s.</value>
    [DurationRange("100ms", "5m")]
    public TimeSpan RequestTimeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long a stopping process waits for Kafka to confirm its events. Unconfirmed events stay in the spool.
    /// </summary>
    /// <value>Default 5 s.</value>
    [DurationRange("0s", "5m")]
    public TimeSpan ShutdownTimeout { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>Reaches the brokers through the API server. Only the CLI sets it; null connects directly.</summary>
    internal PortForwarder? Forwarder { get; set; }

    /// <summary>Reads <see cref="Kafka"/> again from its sources; null if they cannot change.</summary>
    internal Func<IReadOnlyDictionary<string, string>>? ReadCurrentKafka { get; private set; }

    /// <summary>Makes each new client use the current TLS and SASL properties instead of those in <see cref="Kafka"/>.</summary>
    /// <param name="read">Returns the current properties. Null keeps them fixed.</param>
    public void ReloadCredentialsFrom(Func<IReadOnlyDictionary<string, string>>? read) => ReadCurrentKafka = read;
}
