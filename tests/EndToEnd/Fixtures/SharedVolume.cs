namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>The remote storage of a tiered cluster. All nodes run on this machine, so they share a host path.</summary>
internal static class SharedVolume
{
    /// <summary>The fields of a pod template, in flow style, that mount the volume at <c>/remote</c>.</summary>
    public const string Mount =
        "extraVolumes: [{name: remote, persistentVolumeClaim: {claimName: remote}}], "
        + "extraVolumeMounts: [{name: remote, mountPath: /remote}]";

    public static async Task CreateAsync(Kubectl kubectl, string @namespace, string folder)
    {
        (await ToolRun.RunAsync("chmod", ["777", folder], default)).EnsureSuccess();
        var volume = $$"""
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: remote-{{@namespace}} }
            spec:
              capacity: {storage: 1Gi}
              accessModes: [ReadWriteMany]
              storageClassName: remote
              hostPath: {path: {{folder}} }
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: remote, namespace: {{@namespace}} }
            spec:
              accessModes: [ReadWriteMany]
              storageClassName: remote
              volumeName: remote-{{@namespace}}
              resources: {requests: {storage: 1Gi} }
            """;
        (await kubectl.ApplyAsync(volume, default)).EnsureSuccess();
    }
}
