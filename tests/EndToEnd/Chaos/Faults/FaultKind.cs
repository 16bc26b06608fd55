namespace GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

/// <summary>The kinds of faults in a chaos run. The seed selects the target within a kind.</summary>
internal enum FaultKind
{
    /// <summary>A machine loses power and returns.</summary>
    PowerLoss,

    /// <summary>The leading reconciler or a worker is frozen until its Lease has expired.</summary>
    FrozenProcess,

    /// <summary>A node cannot reach the other nodes or the API server, or a product pod cannot reach Kafka.</summary>
    NetworkPartition,

    ApiServerOutage,

    /// <summary>etcd is restored from an earlier snapshot.</summary>
    EtcdRestore,

    FullBrokerDisk,

    FullSpool,

    /// <summary>A broker, a controller, a reconciler or a worker loses its volume and gets an empty one.</summary>
    LostVolume,
}
