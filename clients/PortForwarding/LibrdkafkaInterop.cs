using System.Reflection;
using System.Runtime.InteropServices;
using Confluent.Kafka;

namespace GitOpsKafka.Clients.PortForwarding;

/// <summary>
/// Sets <c>resolve_cb</c> and <c>connect_cb</c>, which Confluent.Kafka does not expose. It reads two private members of
/// that library, so <c>ForwardedKafkaTests</c> fails if an upgrade renames them. Thread-safe.
/// </summary>
internal static class LibrdkafkaInterop
{
    private static readonly Lazy<nint> Library = new(FindLibrary);

    /// <summary>Has the contract of <c>getaddrinfo</c>. A call without a node frees the result.</summary>
    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    public delegate int ResolveCallback(nint node, nint service, nint hints, nint result, nint opaque);

    /// <summary>Replaces <c>connect</c>. It returns 0 for a connection in progress, or else an error number.</summary>
    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    public delegate int ConnectCallback(int socket, nint address, int length, nint broker, nint opaque);

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate nint GetConfiguration(SafeHandle client);

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate void SetCallback(nint configuration, nint callback);

    /// <summary>Sets the callbacks of a live client. A broker thread reads them for every connection.</summary>
    public static void SetCallbacks(Handle client, nint resolve, nint connect)
    {
        var property = typeof(Handle).GetProperty("LibrdkafkaHandle", BindingFlags.Instance | BindingFlags.NonPublic);
        var native = property?.GetValue(client) as SafeHandle ?? throw Incompatible("its native handle");
        var configuration = Export<GetConfiguration>("rd_kafka_conf")(native);
        // In this order, no socket reaches a relay without being recorded.
        Export<SetCallback>("rd_kafka_conf_set_connect_cb")(configuration, connect);
        Export<SetCallback>("rd_kafka_conf_set_resolve_cb")(configuration, resolve);
    }

    private static T Export<T>(string name)
        where T : Delegate => Marshal.GetDelegateForFunctionPointer<T>(NativeLibrary.GetExport(Library.Value, name));

    /// <summary>
    /// Finds the build of librdkafka that Confluent.Kafka has loaded. The package has several builds for Linux, and one
    /// build must not modify the structures of another.
    /// </summary>
    private static nint FindLibrary()
    {
        var assembly = typeof(Handle).Assembly;
        var field = assembly
            .GetType("Confluent.Kafka.Impl.Librdkafka")
            ?.GetField("_conf_new", BindingFlags.Static | BindingFlags.NonPublic);
        var import = (field?.GetValue(null) as Delegate)?.Method.GetCustomAttribute<DllImportAttribute>()
            ?? throw Incompatible("its native library");
        return NativeLibrary.Load(import.Value, assembly, searchPath: null);
    }

    private static NotSupportedException Incompatible(string member) =>
        new($"port forwarding does not support this version of Confluent.Kafka, because it cannot find {member}");
}
