namespace GitOpsKafka.Tests.Integration.Certificates;

/// <summary>
/// A Secret in the layout in which the kubelet mounts it: each file is a link through <c>..data</c>, which is replaced
/// atomically.
/// </summary>
internal sealed class MountedSecretFolder : IDisposable
{
    private readonly TempFolder _folder = new("certificates");
    private string _resourceVersion = "";

    public string File(string name) => _folder.File(name);

    public void Update(KubeObject secret)
    {
        if (secret.ResourceVersion == _resourceVersion)
            return;
        var target = Directory.CreateDirectory(_folder.File($"..{secret.ResourceVersion}")).FullName;
        foreach (var file in secret.At("data")!.Value.EnumerateObject())
            System.IO.File.WriteAllBytes(Path.Combine(target, file.Name), file.Value.GetBytesFromBase64());
        var newLink = _folder.File("..data_tmp");
        System.IO.File.CreateSymbolicLink(newLink, target);
        // Replace the old link atomically. File.Move would first resolve the link's target.
        using (var mv = System.Diagnostics.Process.Start("mv", ["-T", newLink, _folder.File("..data")]))
            mv.WaitForExit();
        foreach (
            var file in Directory
                .GetFiles(target)
                .Select(Path.GetFileName)
                .Where(file => !System.IO.File.Exists(_folder.File(file!)))
        )
            System.IO.File.CreateSymbolicLink(_folder.File(file!), Path.Combine("..data", file!));
        _resourceVersion = secret.ResourceVersion;
    }

    public void Dispose() => _folder.Dispose();
}
