namespace GitOpsKafka.Cli.Simulation.Kafka.Replicas;

/// <summary>Returns what a broker reports about the log directory on one PVC.</summary>
public delegate LogDirView DiskMeter(string pvcUid, string path, long replicaBytes);
