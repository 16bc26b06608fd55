using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>
/// The settings of a group of identical nodes: a KafkaNodePool, the brokers of a Kafka without pools, or its ZooKeeper
/// ensemble.
/// </summary>
/// <param name="Pod">The pod template.</param>
/// <param name="Container">The template of the main container.</param>
internal sealed record NodePool(
    InputField Replicas,
    InputField Storage,
    InputField Resources,
    InputField JvmOptions,
    InputField Pod,
    InputField Container
)
{
    public HeapConverter Heap { get; private init; } = HeapConverter.Kafka;

    /// <summary>The settings that must be equal for two pools to be merged without loss.</summary>
    public IEnumerable<InputField> Settings => [Storage, Resources, JvmOptions, Pod, Container];

    /// <param name="spec">The <c>spec</c> of a KafkaNodePool, or <c>spec.kafka</c> of a Kafka without pools.</param>
    /// <param name="defaults">The <c>spec.kafka</c> of the Kafka, from which a pool inherits what it omits.</param>
    public static NodePool OfKafka(InputField spec, InputField defaults) =>
        new(
            spec["replicas"],
            spec["storage"],
            spec["resources"].Or(defaults["resources"]),
            spec["jvmOptions"].Or(defaults["jvmOptions"]),
            spec["template"]["pod"].Or(defaults["template"]["pod"]),
            spec["template"]["kafkaContainer"].Or(defaults["template"]["kafkaContainer"])
        );

    /// <summary>Returns the settings of an ensemble that also suit the KRaft controllers that replace it.</summary>
    public static NodePool OfZooKeeper(InputField spec) =>
        new(
            spec["replicas"],
            spec["storage"],
            spec["resources"],
            spec["jvmOptions"],
            spec["template"]["pod"],
            InputField.Absent
        )
        {
            Heap = HeapConverter.ZooKeeper,
        };
}
