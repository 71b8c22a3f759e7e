<?xml version="1.0" encoding="UTF-8" ?>
<REQUEST><DEVICEID>pc-1</DEVICEID><QUERY>PROLOG</QUERY></REQUEST>
