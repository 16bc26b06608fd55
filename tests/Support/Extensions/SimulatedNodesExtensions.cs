using GitOpsKafka.Cli.Simulation.Nodes;

namespace GitOpsKafka.Tests.Support;

/// <summary>The failures of simulated pods, machines and volumes.</summary>
internal static class SimulatedNodesExtensions
{
    extension(SimulatedNodes nodes)
    {
        /// <summary>
        /// Selects the pods that can become Ready. The others stay down, as with an image that does not exist. By
        /// default, all pods can start.
        /// </summary>
        public void StartOnly(Func<KubeObject, bool> canStart, string? terminationMessage = null) =>
            (nodes.Kubelet.CanStart, nodes.Kubelet.CrashMessage) = (canStart, terminationMessage);

        /// <summary>Selects the PVCs that are not bound or expanded, and whose pods are not scheduled.</summary>
        /// <param name="findProblem">Returns the scheduler's message for such a PVC, and otherwise null.</param>
        public void RejectVolumes(Func<KubeObject, string?> findProblem) =>
            nodes.Kubelet.FindVolumeProblem = findProblem;

        /// <summary>Restarts the pod's container, as after a crash of its process.</summary>
        public void Restart(ObjectKey pod) => nodes.Kubelet.Restart(pod);

        /// <summary>Simulates the failure of the pod's node. The pod object is not deleted.</summary>
        /// <param name="isDetected">
        /// Whether Kubernetes has detected the failure. If false, the pod's status is unchanged until a second call
        /// passes true.
        /// </param>
        public void FailNode(ObjectKey pod, bool isDetected = true) => nodes.Kubelet.FailNode(pod, isDetected);

        /// <summary>Simulates the recovery of the pod's node, which restarts the containers.</summary>
        public void RestoreNode(ObjectKey pod) => nodes.Kubelet.RestoreNode(pod);
    }
}
