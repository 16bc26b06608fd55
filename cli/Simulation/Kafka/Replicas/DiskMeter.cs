using GitOpsKafka.Contracts;

namespace GitOpsKafka.Simulation.Kafka;

/// <summary>Returns what a broker reports about the log directory on one PVC.</summary>
public delegate LogDirView DiskMeter(string pvcUid, string path, long replicaBytes);
