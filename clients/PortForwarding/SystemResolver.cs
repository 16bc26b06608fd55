using System.Net;
using System.Runtime.InteropServices;

namespace GitOpsKafka.Clients.PortForwarding;

/// <summary>
/// Calls <c>getaddrinfo</c> of the operating system. Its results stay opaque, because the layout of
/// <c>struct addrinfo</c> differs between Linux, macOS and Windows. Thread-safe.
/// </summary>
internal static class SystemResolver
{
    private const int InterNetwork = 2;
    private const int StreamSocket = 1;

    /// <summary>On Linux and macOS, every process has already loaded the C library.</summary>
    private static readonly nint Library = OperatingSystem.IsWindows()
        ? NativeLibrary.Load(Path.Combine(Environment.SystemDirectory, "ws2_32.dll"))
        : NativeLibrary.GetMainProgramHandle();

    private static readonly GetAddresses GetAddrInfo = Export<GetAddresses>("getaddrinfo");
    private static readonly GetNumericAddress GetNumericAddrInfo = Export<GetNumericAddress>("getaddrinfo");
    private static readonly FreeAddresses FreeAddrInfo = Export<FreeAddresses>("freeaddrinfo");

    private delegate int GetAddresses(nint node, nint service, nint hints, nint result);

    private delegate int GetNumericAddress(
        [MarshalAs(UnmanagedType.LPUTF8Str)] string node,
        [MarshalAs(UnmanagedType.LPUTF8Str)] string service,
        int[] hints,
        nint result
    );

    private delegate void FreeAddresses(nint addresses);

    /// <param name="result">The address of the pointer that receives the list.</param>
    /// <returns>0, or the error code of <c>getaddrinfo</c>.</returns>
    public static int Resolve(nint node, nint service, nint hints, nint result) =>
        GetAddrInfo(node, service, hints, result);

    /// <summary>Creates a list with one IPv4 address, without a lookup.</summary>
    /// <inheritdoc cref="Resolve"/>
    public static int ResolveNumeric(IPEndPoint address, nint result)
    {
        // Every system starts the structure with the flags, the family and the socket type, and needs at most 48 bytes.
        // librdkafka's own hints have AI_ADDRCONFIG, which rejects 127.0.0.1 on a network that has only IPv6.
        var hints = new int[12];
        hints[1] = InterNetwork;
        hints[2] = StreamSocket;
        var port = address.Port.ToString(CultureInfo.InvariantCulture);
        return GetNumericAddrInfo(address.Address.ToString(), port, hints, result);
    }

    /// <param name="result">The address of the pointer that received the list.</param>
    public static void Free(nint result) => FreeAddrInfo(Marshal.ReadIntPtr(result));

    /// <summary>Returns a function of the socket library.</summary>
    public static T Export<T>(string name)
        where T : Delegate => Marshal.GetDelegateForFunctionPointer<T>(NativeLibrary.GetExport(Library, name));
}
