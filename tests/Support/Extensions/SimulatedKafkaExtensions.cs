using GitOpsKafka.Cli.Simulation.Kafka;

namespace GitOpsKafka.Tests.Support;

/// <summary>Injects faults into the nodes of simulated Kafka clusters.</summary>
internal static class SimulatedKafkaExtensions
{
    extension(SimulatedKafka kafka)
    {
        /// <summary>
        /// Simulates the failure of a node's machine. The Kafka node stops responding immediately, regardless of the pod's
        /// status.
        /// </summary>
        /// <param name="pod">A pod of a Kafka cluster.</param>
        public void MakeUnresponsive(KubeObject pod) =>
            kafka.ClusterOf(pod).MakeUnresponsive(SimulatedKafka.NodeOf(pod));

        /// <summary>Simulates the loss of the disk of a node that is down.</summary>
        /// <param name="pod">A pod of a Kafka cluster.</param>
        public void LoseDisk(KubeObject pod) => kafka.ClusterOf(pod).LoseDisk(SimulatedKafka.NodeOf(pod));

        private SimulatedKafkaCluster ClusterOf(KubeObject pod) =>
            kafka.Cluster(SimulatedKafka.KeyOf(pod, pod.Label(MetadataKeys.Cluster)!));
    }
}
