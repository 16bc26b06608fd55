namespace GitOpsKafka.Cli.Import.Strimzi;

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
            "clusterCa" or "clientsCa" => "the new cluster gets new CAs; to provide your own, set the annotation "
                + "gitopskafka.io/cluster-ca-secret or gitopskafka.io/clients-ca-secret",
            "maintenanceTimeWindows" =>
                "Strimzi's windows delay only certificate renewals; to delay all restarts, set spec.rolling.windows",
            "metadataVersion" => "a new cluster starts with the metadata version of its Kafka release",
            "image" => "the pods run the apache/kafka image; if your image adds plugins or libraries, build it on that "
                + "image and set spec.image",
            "podDisruptionBudget" => "GitOpsKafka creates the PodDisruptionBudget",
            "jmxOptions" or "jmxTrans" => "remote JMX is not supported; set spec.metrics.jmxExporter",
            "jvmOptions" => "the heap has a fixed size, which is jvm.heap; set other options in jvm.options",
            "listOffsets" or "alterOffsets" => "use \"gitopskafka offsets\" and spec.offsets",
            _ => null,
        };
}
