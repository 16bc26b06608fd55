namespace GitOpsKafka.Import.Strimzi;

/// <summary>
/// Explains what replaces the Strimzi fields that are never converted. The report does not depend on this list, because
/// any other unconverted field gets a general reason.
/// </summary>
internal static class UnsupportedFields
{
    /// <summary>Returns the reason for a field with this name in any of Strimzi's kinds, or null.</summary>
    public static string? ReasonFor(string name) =>
        name switch
        {
            "cruiseControl" => "GitOpsKafka rebalances without Cruise Control; see \"gitopskafka rebalance --help\"",
            "kafkaExporter" =>
                "the worker exports consumer lag by default; configure it in spec.monitoring.consumerLag",
            "clusterCa" or "clientsCa" => "the new cluster gets new CAs; to provide your own, set the annotation "
                + "gitopskafka.io/cluster-ca-secret or gitopskafka.io/clients-ca-secret",
            "maintenanceTimeWindows" =>
                "Strimzi's windows delay only certificate renewals; to delay all restarts, set spec.rolling.windows",
            "metadataVersion" => "a new cluster starts with the metadata version of its Kafka release",
            "image" => "the pods run the apache/kafka image; if your image adds plugins or libraries, build it on that "
                + "image and set spec.image",
            "livenessProbe" or "readinessProbe" => "GitOpsKafka sets the probes",
            "logging" => "the logging configuration cannot be changed",
            "podDisruptionBudget" => "GitOpsKafka creates the PodDisruptionBudget",
            "jmxOptions" or "jmxTrans" => "remote JMX is not supported; set spec.metrics.jmxExporter",
            "jvmOptions" => "only the heap size is configurable, and it is taken from -Xmx",
            "listOffsets" or "alterOffsets" => "use the offsets endpoints of the Kafka Connect REST API",
            _ => null,
        };
}
